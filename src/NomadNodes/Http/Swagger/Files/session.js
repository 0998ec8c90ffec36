// The cluster that the page's address names (?cluster=suite-1), and the tokens under "Authorize".

const cluster = new URLSearchParams(location.search).get("cluster");
const storageKey = `swagger token ${cluster ?? ""}`;

/** @type {Record<string, string>} */
export const clusterHeader = cluster ? { "X-Emulator-Cluster": cluster } : {};

export const tokenHeader = "X-Nomad-Token";

/** @returns {any} The object of Swagger UI. */
export const swagger = () => Reflect.get(window, "ui");

/** The headers for the values under "Authorize". */
export function credentials() {
  const { NomadToken, NomadBearerToken, EmulatorToken } = swagger().authSelectors.authorized().toJS();
  return /** @type {Record<string, string>} */ ({
    ...NomadBearerToken && { Authorization: `Bearer ${NomadBearerToken.value}` },
    ...NomadToken && { [tokenHeader]: NomadToken.value },
    ...EmulatorToken && { "X-Emulator-Token": EmulatorToken.value },
  });
}

/** Enters an ACL token under "Authorize", and keeps it until the tab is closed. @param {string} token */
export function authorize(token) {
  swagger().preauthorizeApiKey("NomadToken", token);
  sessionStorage.setItem(storageKey, token);
}

let isRestored = false;

/** Enters the kept token again after a reload. It does so only once, so that "Logout" works. */
export function restoreToken() {
  const token = sessionStorage.getItem(storageKey);
  if (!isRestored && token && !credentials()[tokenHeader] && !credentials().Authorization) authorize(token);
  isRestored = true;
}

if (cluster) {
  const textContent = `Requests go to the cluster ${cluster}.`;
  document.body.prepend(Object.assign(document.createElement("p"), { className: "cluster", textContent }));
  addEventListener("pointerdown", keepCluster);
  addEventListener("focusin", keepCluster);
}

/** Swagger UI renders the links to the dashboard and the manual later, from a document that all clusters share. @param {Event} event */
function keepCluster({ target }) {
  const link = target instanceof Element ? target.closest("a") : null;
  if (cluster && link && /^\/_emulator\/(ui|docs)/.test(link.pathname)) link.search = `${new URLSearchParams({ cluster })}`;
}
