// Swagger UI shows a response only when it has ended. This script ends the streams that the server never ends.
import { clusterHeader } from "./session.js";

export const endlessPaths = ["/v1/event/stream", "/v1/agent/monitor", "/_emulator/feed"];
const streamMilliseconds = 1000;

/**
 * Fetches the beginning of a stream.
 * @param {string} url
 * @param {RequestInit} options
 * @returns {Promise<Response>}
 */
export async function fetchBeginning(url, options) {
  const response = await fetch(url, options);
  if (!response.ok || !response.body) return response;

  // The log of an idle server is empty.
  if (url.includes("/v1/agent/monitor")) await fetch("/v1/status/leader", { headers: clusterHeader });
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  setTimeout(() => reader.cancel(), streamMilliseconds);
  let text = "";
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) text += piece.value;

  // Swagger UI reports an error for JSON that has several values.
  const headers = new Headers(response.headers);
  headers.set("Content-Type", "text/plain");
  return new Response(text, { status: response.status, headers });
}
