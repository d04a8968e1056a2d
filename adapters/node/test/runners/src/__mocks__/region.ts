export const region = "manual";
