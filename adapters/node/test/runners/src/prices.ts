export const price = () => 100;
export const tax = 2;
