// Prepares the cluster for an example. The steps are in the document's x-demo-plans: see DemoSteps.cs.
import { authorize, clusterHeader, credentials, swagger, tokenHeader } from "./session.js";

/** @typedef {{method: string, target: string, body?: string | null}} Call */
/** @typedef {{method: string, url: string, body?: unknown}} SwaggerRequest */
/**
 * @typedef {{text: string, find: string | null, shows: object | null, make: Call | null, copy: string | null, into: string | null,
 *   replaces: string | null, token: string | null, isNewVersion: boolean, takesTime: boolean}} Step
 */

const waitSeconds = 15;
const pollMilliseconds = 200;
const advanceClock = { method: "POST", target: "/_emulator/clock/advance", body: '{"By": "5s"}' };

/** @param {string} text @returns {any} The text itself if it is not JSON. */
function parse(text) {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** @param {Call} call @param {Record<string, string>} [headers] */
async function send({ method, target, body }, headers) {
  const response = await fetch(target, { method, body, headers: { ...clusterHeader, ...credentials(), ...headers } });
  return { ok: response.ok, status: response.status, text: await response.text() };
}

/** Reads without a trace in the journal, and without faults. @param {string} target @param {Record<string, string>} [headers] */
const look = (target, headers) => send({ method: "GET", target }, { "X-Emulator-Unseen": "swagger", ...headers });

/** @param {any} value @param {any} pattern @returns {boolean} */
function shows(value, pattern) {
  if (Array.isArray(value)) return value.some(item => shows(item, pattern));
  if (typeof pattern !== "object") return value === pattern;
  return Boolean(value) && Object.entries(pattern).every(([name, member]) => shows(value[name], member));
}

/** The member of this name, at any depth. @param {any} value @param {string} name @returns {unknown} */
function memberOf(value, name) {
  if (typeof value !== "object" || value === null) return undefined;
  return value[name] ?? Object.values(value).map(inner => memberOf(inner, name)).find(found => found !== undefined);
}

/** The steps for one request. It collects the values that they copy. */
class Preparation {
  /** @type {Map<Step, unknown>} */
  #copies = new Map();

  /** Replaces the example's IDs. @param {string} text */
  #paste(text) {
    for (const [{ replaces }, value] of this.#copies) if (replaces) text = text.replaceAll(replaces, String(value));
    return text;
  }

  /** @param {SwaggerRequest} request */
  pasteInto(request) {
    request.url = this.#paste(request.url);
    if (typeof request.body !== "string") return;
    let body = this.#paste(request.body);
    for (const [{ into }, value] of this.#copies) if (into) body = JSON.stringify({ ...JSON.parse(body), [into]: value }, null, 2);
    request.body = body;
  }

  /** Whether the cluster has what the step needs. It changes nothing in the cluster. @param {Step} step */
  async find(step) {
    if (!step.find) return false;
    const { ok, text } = await look(this.#paste(step.find));
    if (!ok && step.token && (await look(step.find, { [tokenHeader]: step.token })).ok) {
      authorize(step.token);
      return true;
    }

    const value = parse(text);
    if (!ok || (step.shows && !shows(value, step.shows))) return false;
    if (step.copy) this.#copies.set(step, memberOf([value].flat().find(item => shows(item, step.shows ?? {})), step.copy));
    return true;
  }

  /** @param {Step} step @param {boolean} isClockStill */
  async execute(step, isClockStill) {
    if (await this.find(step)) return;
    if (step.make) {
      const body = step.isNewVersion ? withNewMeta(step.make.body ?? "") : step.make.body;
      const made = await change(step, { ...step.make, body });
      if (!step.find) {
        if (step.copy) this.#copies.set(step, memberOf(made, step.copy));
        return;
      }

      if (step.takesTime && isClockStill) await change(step, advanceClock);
    }

    const end = Date.now() + waitSeconds * 1000;
    while (!await this.find(step)) {
      if (Date.now() > end) throw failure(step, `GET ${step.find} did not show the result in ${waitSeconds} seconds.`);
      await new Promise(done => setTimeout(done, pollMilliseconds));
    }
  }
}

/** @param {string} body */
function withNewMeta(body) {
  const registration = JSON.parse(body);
  registration.Job.Meta = { registered: new Date().toISOString() };
  return JSON.stringify(registration);
}

/** @param {Step} step @param {Call} call */
async function change(step, call) {
  const { ok, status, text } = await send(call);
  // A step sends a GET request only to be recorded or to meet a fault.
  if (!ok && call.method !== "GET") throw failure(step, `${call.method} ${call.target} returned ${status}: ${text.trim()}`, status);
  return parse(text);
}

/** Swagger UI shows the error in place of the response. @param {Step} step @param {string} reason @param {number} [status] */
function failure(step, reason, status) {
  const advice = step.token || status === 403
    ? "Enter the token under Authorize."
    : "The examples work on the demo cluster, and POST /_emulator/reset restores it.";
  return new Error(`Your request was not sent, because the step "${step.text}" failed.\n${reason}\n${advice}`);
}

/** The steps of the operation whose unchanged example the request is. @param {SwaggerRequest} request @returns {Step[] | undefined} */
function stepsOf({ method, url, body }) {
  const { pathname, search } = new URL(url, location.href);
  /** @param {unknown} text */
  const normal = text => JSON.stringify(parse(String(text)));
  /** @type {{example: Call, steps: Step[]}[]} */
  const plans = swagger().specSelectors.specJson().get("x-demo-plans").toJS();
  return plans.find(({ example }) => example.method === method && example.target === pathname + search
    && (!example.body || normal(example.body) === normal(body)))?.steps;
}

/** @param {Step[]} steps @param {Step[]} missing @param {boolean} isClockStill */
function describe(steps, missing, isClockStill) {
  return steps.flatMap(step => [
    missing.includes(step) && step.make && `${step.text} (${step.make.method} ${decodeURIComponent(step.make.target)})`,
    missing.includes(step) && step.takesTime && isClockStill && "Advance the clock by 5 seconds",
    step.copy && (missing.includes(step) && step.make
      ? `Copy its ${step.copy} into your request`
      : `Copy ${step.copy} from GET ${step.find?.replace(/[\da-f-]{36}/, "…")} into your request`),
  ]).filter(Boolean).map((line, index) => `${index + 1}. ${line}`).join("\n");
}

/** Executes the steps that the request needs, if the user agrees, and pastes their results into it. @param {SwaggerRequest} request */
export async function prepare(request) {
  const steps = stepsOf(request);
  if (!steps) return;
  const isRead = request.method === "GET";
  if (isRead) {
    const { ok, text } = await look(request.url);
    if (ok && !["[]", "null"].includes(text.trim())) return;
  }

  const preparation = new Preparation();
  const missing = [...steps];
  while (missing.length > 0 && await preparation.find(missing[0])) missing.shift();
  const isClockStill = missing.some(step => step.takesTime) && parse((await look("/_emulator/clock")).text).Mode === "manual";

  // A write with a copied ID changes an object that the user has not named, so it needs consent too.
  if (missing.some(step => step.make) || (!isRead && steps.some(step => step.copy))) {
    const list = describe(steps, missing, isClockStill);
    if (!confirm(`This example needs these steps first:\n\n${list}\n\nOK executes them. Cancel sends your request unchanged.`)) return;
  }

  for (const step of missing) await preparation.execute(step, isClockStill);
  preparation.pasteInto(request);
}
