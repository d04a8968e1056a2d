export const region = "real";
