// @ts-check
// Which cluster the page shows. The query, the host name or the port selects it, so only the server knows.
import { requestedCluster } from "./api.js";
import { model } from "./feed.js";

export const nameInHost = /^(.+)\.localhost$/.exec(location.hostname)?.[1];

/** Empty for the default cluster. Until the server responds, only the address can tell. @returns {string | undefined} */
export const clusterName = () => model.cluster?.Name ?? (requestedCluster || nameInHost);

/** The page of another cluster. A cluster's own port reaches none. @param {string} name @returns {string} */
export function pageOf(name) {
  const page = new URL(name ? `?cluster=${encodeURIComponent(name)}` : location.pathname, location.href);
  // The setting Control:Hosts can give such a host name to the server itself.
  if (nameInHost && [clusterName(), ...model.clusters].includes(nameInHost)) page.hostname = "localhost";
  return page.href;
}
