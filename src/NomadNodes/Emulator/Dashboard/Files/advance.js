// @ts-check
// Advances the clock, and reports the drains that their deadline has ended meanwhile.
import { announce, curl, json } from "./api.js";
import { model } from "./feed.js";
import { namesOf } from "./node-names.js";
import { durationText, plural } from "./text.js";

/** @typedef {{ID: string, Name: string, Deadline: string | null, Stuck: boolean}} Drain */

const path = "/_emulator/clock/advance";
const mostSteps = 2000;
const mostAgents = 20;
// How long the drains can stay unchanged, in milliseconds. Later events, such as a garbage collection, would only alter the cluster.
const longestPause = 60 * 60_000;
// A stuck drain can still move its other task groups.
const longestPauseIfStuck = 5 * 60_000;

/** @param {{By: string} | {To: "next"}} body @returns {Promise<void>} */
export async function advance(body) {
  const { index, drains } = model;
  try {
    await json(path, { method: "POST", body });
    announce([curl("POST", path, body)], undefined, drains.length > 0 ? await deadlinesAfter(index) : []);
  } catch (error) {
    announce([curl("POST", path, body)], error);
  }
}

/** @param {number} index @returns {Promise<string[]>} A warning, if a deadline has ended drains after the index. */
async function deadlinesAfter(index) {
  /** @type {import("./history.js").Run} */
  const { Changes } = await json("/_emulator/history");
  // A restore sets the index back.
  const ended = Changes.slice(Changes.findLastIndex(change => change.Kind === "cluster") + 1)
    .filter(change => change.Index > index && change.EndedBy === "deadline");
  return ended.length === 0 ? [] : [`The deadline stopped the remaining allocations of ${
    namesOf(ended, 10)}, without waiting for replacements. History shows the task groups that fell below their count.`];
}

/** Goes from event to event, for as long as that brings the drains closer to their end. @returns {Promise<void>} */
export async function advanceUntilDrained() {
  const { index } = model;
  try {
    const start = await readTime();
    const warnings = [await step(), ...await deadlinesAfter(index)].filter(Boolean);
    const span = await readTime() - start;
    // A date of JavaScript ends at milliseconds, and the command must reach the last event.
    announce([curl("POST", path, { By: `${span > 0 ? (span + 1) / 1000 : 0}s` })], undefined, warnings);
  } catch (error) {
    announce([curl("POST", path, { To: "next" })], error);
  }
}

/** @returns {Promise<number>} */
const readTime = async () => Date.parse((await json("/_emulator/clock")).Now);

/** @returns {Promise<string>} Why drains are left, or an empty string. */
async function step() {
  let [progress, changedAt] = ["", 0];
  for (let steps = 0; steps < mostSteps; steps++) {
    /** @type {[{Drains: Drain[]}, {Now: string, Next: string | null}]} */
    const [{ Drains }, { Now, Next }] = await Promise.all([json("/_emulator/drains"), json("/_emulator/clock")]);
    if (Drains.length === 0) return "";
    if (progress !== JSON.stringify(Drains)) [progress, changedAt] = [JSON.stringify(Drains), Date.parse(Now)];
    const isStuck = Drains.every(drain => drain.Stuck) && !await expectsNode();
    const end = Drains.reduce(
      (latest, { Deadline }) => Deadline ? Math.max(latest, Date.parse(Deadline) + longestPauseIfStuck) : latest,
      changedAt + (isStuck ? longestPauseIfStuck : longestPause));
    if (!Next || Date.parse(Next) > end) return explain(Drains, isStuck);
    await json(path, { method: "POST", body: { To: "next" } });
  }

  return `The drains have not ended after ${plural(mostSteps, "event")}. Click “Advance until done” again.`;
}

/** A machine that boots can end the wait of a stuck drain. @returns {Promise<boolean>} */
async function expectsNode() {
  if (model.booting.Count > 0) return true;
  const nodes = [...model.nodes.values()].filter(node => node.Off || node.State === "initializing").slice(0, mostAgents);
  const agents = await Promise.all(nodes.map(({ ID }) => json(`/_emulator/node/${ID}`).catch(() => null)));
  return agents.some(agent => agent?.JoinsAt || agent?.ReadyAt);
}

/** @param {Drain[]} drains @param {boolean} isStuck @returns {string} */
const explain = (drains, isStuck) => isStuck
  ? `No drain can make progress, so the clock was not advanced further. Stuck: ${namesOf(drains, 10)}. Add capacity, or force the drains.`
  : `No drain makes progress within ${durationText(longestPause / 1000)}, so the clock was not advanced further. Still draining: ${
    namesOf(drains, 10)}. Advance the clock in the header, or force the drains.`;
