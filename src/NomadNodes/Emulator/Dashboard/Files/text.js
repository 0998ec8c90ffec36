// @ts-check
// Numbers, names, times, durations and queries as people read and write them.

/** The highest count that the server reads. */
export const highestCount = 2 ** 31 - 1;

/** @param {number} count @param {string} one @param {string} [many] */
export const plural = (count, one, many = `${one}s`) => `${count.toLocaleString("en")} ${count === 1 ? one : many}`;

/** Names with commas between them, and the number of those that do not fit. @param {string[]} names @param {number} [most] */
export const listText = (names, most = 50) =>
  names.slice(0, most).join(", ") + (names.length > most ? ` and ${(names.length - most).toLocaleString("en")} more` : "");

/** Sorts web-2 before web-10. */
export const compareNames = new Intl.Collator("en", { numeric: true }).compare;

/** @param {{Name: string}} a @param {{Name: string}} b */
export const byName = (a, b) => compareNames(a.Name, b.Name);

/** @param {number} megabytes */
export const sizeText = megabytes => megabytes >= 1024 ? `${rounded(megabytes / 1024)} GB` : `${megabytes} MB`;

/** @param {number} megahertz */
export const speedText = megahertz => megahertz >= 1000 ? `${rounded(megahertz / 1000)} GHz` : `${megahertz} MHz`;

/** @param {number} amount */
const rounded = amount => amount.toLocaleString("en", { maximumFractionDigits: amount < 10 ? 1 : 0 });

/** A part of a query, decoded; as it was sent if its escapes are not valid or hide a character that cannot be seen. @param {string} part */
export function decoded(part) {
  try {
    const text = decodeURIComponent(part.replaceAll("+", " "));
    return /\p{C}/u.test(text) ? part : text;
  } catch {
    return part;
  }
}

/** A path with its query decoded. @param {string} target */
export const targetText = target => target.replace(/\?.*/s, query => query.split("&").map(decoded).join("&"));

/**
 * A string of Nomad's filter language. Such a string ends at any quote, even after a backslash, and loses a leading slash.
 * @param {string} text
 */
export const filterString = text => `"${JSON.stringify(text).slice(1, -1).replaceAll('\\"', "\\x22").replace(/^\//, "\\x2f")}"`;

/** @param {Date} time In UTC, as Nomad shows it. */
export const dateText = time => time.toISOString().slice(0, 19).replace("T", " ");

const units = /** @type {const} */ ([["d", 86400], ["h", 3600], ["m", 60], ["s", 1]]);

/** The two largest units: 1h 20m. @param {number} seconds */
export function durationText(seconds) {
  if (seconds > 0 && seconds < 0.001) return "<1 ms";
  if (seconds < 1) return `${Math.max(0, Math.round(seconds * 1000))} ms`;
  let rest = Math.round(seconds);
  const parts = [];
  for (const [unit, size] of units) {
    if (rest >= size) parts.push(`${Math.floor(rest / size)}${unit}`);
    rest %= size;
  }
  return parts.slice(0, 2).join(" ");
}

/** What the user has typed for each duration that was sent. @type {Map<string, string>} */
const typedDurations = new Map();

/** A duration as this page writes it, such as 1d 2h or 20 ms, in the form that the server reads. @param {string} text */
export function goDuration(text) {
  const duration = text.replace(/\s*([a-z]+)\s*/g, "$1").replace(/(\d+(?:\.\d+)?)d/g, (_, days) => `${Number(days) * 24}h`);
  typedDurations.set(duration, text);
  return duration;
}

/** An error of the server quotes a duration as it was sent. @param {string} error @returns {string} */
export const withTypedDurations = error => error.replace(/(?<=')[\w.]+(?=')/g, quoted => typedDurations.get(quoted) ?? quoted);

/** Nanoseconds of a duration such as 1h30m; null if it is not valid. @param {string} text */
export function nanoseconds(text) {
  const parts = [...text.trim().matchAll(/(\d+(?:\.\d+)?)(ms|h|m|s)/g)];
  if (parts.length === 0 || parts.map(part => part[0]).join("") !== text.trim()) return null;
  const seconds = /** @type {Record<string, number>} */ ({ h: 3600, m: 60, s: 1, ms: 0.001 });
  return Math.round(parts.reduce((sum, [, number, unit]) => sum + Number(number) * seconds[unit], 0) * 1e9);
}
