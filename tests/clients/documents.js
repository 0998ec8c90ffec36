'use strict';
// Validates the API document and Swagger's view of it with swagger-parser.
const SwaggerParser = require('@apidevtools/swagger-parser');
const { show } = require('./show');

async function main(address) {
    for (const path of ['/openapi/v1.json', '/swagger/page.json']) {
        const document = await (await fetch(address + path)).json();
        const { openapi } = await SwaggerParser.validate(document, { resolve: { external: false } });
        show(path, `valid OpenAPI ${openapi}`);
    }
}

main(process.argv[2]).catch(error => {
    // One mistake in a shared schema has thousands of lines.
    console.error(error.message.split('\n').slice(0, 30).join('\n'));
    process.exitCode = 1;
});
