// @ts-check
// Reads the JSON that a user has written in the way that the server does.

/** A field in any letter case. The last one wins. @param {unknown} object @param {string} name @returns {any} */
export const fieldOf = (object, name) => Object.entries(object ?? {}).findLast(([key]) => key.toLowerCase() === name.toLowerCase())?.[1];
