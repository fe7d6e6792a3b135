import mocha from '@nomicfoundation/hardhat-mocha'
import { defineConfig } from 'hardhat/config'

// The chain of `hardhat node` begins on 1 January 2015, at the present time of day. With one fixed time, each start would have
// the same first block, and could not be told from the chain before it.
const initialDate = new Date(Date.parse('2015-01-01') + (Date.now() % 86_400_000))

export default defineConfig({
  plugins: [mocha],
  networks: { node: { type: 'edr-simulated', initialDate } },
  test: { mocha: { timeout: 0 } },
})
