// Appends each request that a Node.js server handles to tests.har, for glomers init --har tests.har.
// Run your tests with NODE_OPTIONS="--require ./record.cjs".
const channels = require('diagnostics_channel');
const fs = require('fs');

const headers = all => Object.entries(all).map(([name, value]) => ({name, value: [value].flat().join('\n')}));

// Copies everything that passes through a method of the stream into body.text.
function tap(stream, method, body) {
  const original = stream[method].bind(stream);
  stream[method] = (chunk, ...rest) => {
    if (chunk?.length) body.text += chunk;
    return original(chunk, ...rest);
  };
}

channels.subscribe('http.server.request.start', ({request, response}) => {
  const url = 'http://localhost' + request.url;
  const postData = {text: ''};
  const content = {text: ''};
  tap(request, 'push', postData);
  tap(response, 'write', content);
  tap(response, 'end', content);
  delete request.headers['accept-encoding'];  // A compressed response could not be recorded as text.
  response.on('close', () => {
    const entry = {
      request: {method: request.method, url, headers: headers(request.headers), postData},
      response: {status: response.statusCode, headers: headers(response.getHeaders()), content},
    };
    fs.appendFileSync('tests.har', JSON.stringify(entry) + '\n');
  });
});
