// SPDX-License-Identifier: Apache-2.0
// Answers the webhooks of `crdt serve editors`; see serve.md.
import { createHmac, timingSafeEqual } from 'node:crypto'
import { createServer } from 'node:http'
import { buffer } from 'node:stream/consumers'

createServer(async (request, response) => {
  const body = await buffer(request)
  const expected = Buffer.from('sha256=' + createHmac('sha256', process.env.CRDT_SECRET).update(body).digest('hex'))
  const given = Buffer.from(request.headers['x-crdt4j-signature'] ?? '')
  if (given.length !== expected.length || !timingSafeEqual(given, expected)) return response.writeHead(401).end()

  const call = JSON.parse(body)
  if (Math.abs(Date.now() - call.time) > 300_000) return response.writeHead(401).end()
  if (call.event === 'first-content') {
    response.writeHead(200, { 'Content-Type': 'application/json' })
    response.end(JSON.stringify({ codemirror: 'Welcome to ' + call.document }))
  } else {
    console.log(call.document, call.authors, call.content)
    response.writeHead(204).end()
  }
}).listen(3000, '127.0.0.1')
