import { planContribution } from '@nexus/funding/chain/contribution'
import * as sdk from '@nexus/lib/index'
import { expect } from 'chai'
import { createClient, custom, zeroAddress, zeroHash } from 'viem'

/** The exports that take no object of parameters. */
const NO_PARAMETERS = [
  'NexusError',
  'isNexusError',
  'isRevert',
  'parseManifest',
  'readManifest',
  'checkPack',
  'openFork',
  'exportOscal',
]

describe('the SDK, called from JavaScript with wrong parameters', () => {
  const client = createClient({ transport: custom({ request: () => expect.fail('the chain was asked') }) })
  const manifest = {
    chainId: 31_337,
    genesis: zeroHash,
    deployedAtBlock: 0,
    accessManager: zeroAddress,
    registry: zeroAddress,
    termsStore: zeroAddress,
    pools: {},
    assets: {},
  }
  const url = 'http://127.0.0.1:1'
  const mistyped = { donations: [], mode: 'Add' }
  const cases: [string, (...args: never[]) => unknown, unknown[], string][] = [
    ['no parameters', sdk.getPools, [client], '{ manifest }'],
    ['no manifest', sdk.getRounds, [client, {}], 'readManifest'],
    ['a path as the manifest', sdk.sendPrepared, [client, { manifest: 'manifest.json' }], 'readManifest'],
    ['a URL as the client', sdk.getPools, [url, { manifest }], 'viem client'],
    ['a URL as the client of a check', sdk.checkPayout, [url, { manifest, hash: zeroHash }], 'viem client'],
    ['a price of nothing', sdk.priceCover, [], '{ design, history }'],
    ['a number as the index value', sdk.payoutAt, [{}, 350.5], 'decimal text'],
    ['a text as a switch', sdk.prepareBuyCover, [client, { manifest, beyondBonds: 'false' }], 'true or false'],
    ['a mistyped mode of an estimate', sdk.estimateMatch, [mistyped], 'set, add'],
    ['a mistyped mode of a donation', planContribution, [{ client }, {}, {}, mistyped], 'set, add'],
  ]
  for (const [title, action, args, wanted] of cases)
    it(`refuses ${title}`, async () => {
      const error = await (async () => action(...(args as never[])))().catch((thrown: unknown) => thrown)
      expect(error).to.include({ code: 'usage' }).and.to.have.property('message').that.contains(wanted)
    })

  it('refuses missing parameters in every action', async () => {
    const actions = Object.entries(sdk).filter(([name]) => !NO_PARAMETERS.includes(name))
    expect(actions.length).to.be.above(50)
    for (const [name, action] of actions) {
      const call = action as (...args: unknown[]) => unknown
      for (const args of call.length === 1 ? [[]] : [[], [client], [client, {}]]) {
        const error = await (async () => call(...args))().catch((thrown: unknown) => thrown)
        expect(error, `${name} with ${args.length} arguments`).to.have.property('code', 'usage')
      }
    }
  })

  it('takes a manifest as JSON text, but no path', () => {
    expect(sdk.parseManifest(JSON.stringify(manifest))).to.deep.include(manifest)
    expect(() => sdk.parseManifest('manifest.json')).to.throw('readManifest')
  })
})
