// The request interceptor of the Swagger page.
import { authorize, clusterHeader, credentials, restoreToken, swagger, tokenHeader } from "./session.js";
import { prepare } from "./steps.js";
import { endlessPaths, fetchBeginning } from "./streams.js";

/**
 * After a bootstrap, almost every request needs its token.
 * @param {string} url
 * @param {RequestInit} options
 */
async function fetchAndAuthorize(url, options) {
  const response = await fetch(url, options);
  if (response.ok) authorize((await response.clone().json()).SecretID);
  return response;
}

/** The option docExpansion can unfold only all sections or none. */
function unfoldNodesAndPools() {
  const configs = swagger().getConfigs();
  // Otherwise, each section would replace the address, which can be a link to an operation.
  configs.deepLinking = false;
  for (const section of ["Nodes", "Node pools"]) swagger().layoutActions.show(["operations-tag", section], true);
  configs.deepLinking = true;
}

/** @typedef {{headers: Record<string, string>, loadSpec?: boolean, userFetch?: typeof fetchBeginning}} Options */

/** @param {import("./steps.js").SwaggerRequest & Options} request */
export async function intercept(request) {
  if (request.loadSpec) {
    unfoldNodesAndPools();
    return request;
  }

  restoreToken();
  try {
    await prepare(request);
  } catch (error) {
    // Swagger UI shows the error of a request, but not that of an interceptor.
    return Object.assign(request, { userFetch: () => Promise.reject(error) });
  }

  const { pathname } = new URL(request.url, location.href);
  const token = credentials()[tokenHeader];
  if (token && pathname.startsWith("/v1/")) request.headers[tokenHeader] = token;
  Object.assign(request.headers, clusterHeader);
  if (endlessPaths.includes(pathname)) request.userFetch = fetchBeginning;
  if (pathname === "/v1/acl/bootstrap") request.userFetch = fetchAndAuthorize;
  return request;
}
