export async function send(text: string): Promise<unknown> {
  throw new Error(`a real mail: ${text}`);
}
