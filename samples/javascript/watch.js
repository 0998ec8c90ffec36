// Follows the nodes of a Nomad cluster through its event stream, with fetch alone: for await (const event of watchNodes(address)) …
// It neither retries nor reconnects, and notices a silent stream only when fetch gives up, after five minutes.

/** What happens to nodes after an index, or from now on: {index, type, name, status}. Ends with the stream, or when the signal says so. */
export async function* watchNodes(address, { after, signal } = {}) {
    const index = (after ?? await currentIndex(address)) + 1;
    const answer = await get(`${address}/v1/event/stream?topic=Node&index=${index}`, { signal });
    for await (const line of linesOf(answer.body)) {
        // Now and then an empty object, so that both sides know that the other one is there.
        for (const { Index, Type, Payload } of JSON.parse(line).Events ?? []) {
            // If nothing has happened since the index, the stream repeats the latest events.
            if (Index < index) continue;
            yield { index: Index, type: Type, name: Payload.Node.Name, status: Payload.Node.Status };
        }
    }
}

/** How many nodes there are of each status. */
export async function countByStatus(address) {
    const nodes = await (await get(`${address}/v1/nodes`, { signal: AbortSignal.timeout(30_000) })).json();
    return nodes.reduce((counts, { Status }) => ({ ...counts, [Status]: (counts[Status] ?? 0) + 1 }), {});
}

/** @type {(url: string, options: RequestInit) => Promise<Response>} */
async function get(url, options) {
    const answer = await fetch(url, options);
    if (!answer.ok) throw new Error(`${answer.status} ${await answer.text()}`);
    return answer;
}

async function currentIndex(address) {
    const answer = await get(`${address}/v1/nodes?per_page=1`, { signal: AbortSignal.timeout(30_000) });
    await answer.arrayBuffer();
    return Number(answer.headers.get('X-Nomad-Index'));
}

async function* linesOf(body) {
    let text = '';
    for await (const piece of body.pipeThrough(new TextDecoderStream())) {
        const lines = (text + piece).split('\n');
        text = lines.pop();
        yield* lines.filter(line => line.length > 0);
    }
}

if (import.meta.main) {
    for await (const event of watchNodes(process.env.NOMAD_ADDR ?? 'http://127.0.0.1:4646')) console.log(event);
}
