import { readFileSync } from 'node:fs'
import { slow } from '@nexus/runtime/localchain/read-requests'
import { expect } from 'chai'

it('Hardhat still reads requests byte by byte; once it does not, read-requests.ts can go', () => {
  const handler = 'node_modules/hardhat/dist/src/internal/builtin-plugins/node/json-rpc/handler.js'
  expect(readFileSync(handler, 'utf8')).to.match(slow)
})
