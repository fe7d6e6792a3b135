/** The network of all stories. It has seats, and it is two years old: whatever was given an end has ended. */
import { readFileSync } from 'node:fs'
import { DAY } from '@nexus/kit/time'
import { type Hex, keccak256, stringToHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { createOffers } from '../../services/lib/src/index.ts'
import { deployNexus } from '../../services/lib/src/testing.ts'
import { encode, hash, toJson, usd } from './abis.ts'
import { openChain } from './chain.ts'
import { createRecorder } from './recorder.ts'
import { openStage } from './stage.ts'

export type Network = Awaited<ReturnType<typeof openNetwork>>

const FREE_ACCOUNTS = 24
const MODEL = 2

const toSigner = (privateKey: Hex) => ({ ...privateKeyToAccount(privateKey), privateKey })
const createSigners = (name: string, count: number) =>
  Array.from({ length: count }, (_, n) => toSigner(keccak256(stringToHex(`${name} ${n + 1}`))))

/** Seattle's weather until the end of 2015. That summer was dry. */
export const weather = readFileSync(
  new URL('../../node_modules/vega-datasets/data/seattle-weather.csv', import.meta.url),
  'utf8',
)
export const history = weather.slice(0, weather.indexOf('2015-01-01'))

/** Creates an offer of 900 USD on the rain of 2015. The stated uncertainty makes it ask for more than the lowest level of evidence. */
export async function createOffer(season: string, pays: string) {
  const uncertainty = { value: '±5 %', source: 'certificate of the gauge' }
  const design = { name: 'seattle', season, pays, limit: '900 USD', uncertainty }
  return (await createOffers({ design, history, year: 2015 })).offers[0]
}

/** @param adapt changes the network before anybody uses it, such as to give it a released contract */
export async function openNetwork(adapt?: (stage) => Promise<void>) {
  const [keeper, stranger, publisher, ...free] = createSigners('party', 3 + FREE_ACCOUNTS)
  const seats = createSigners('seat', 6)
  // These are the keys of `nexus/testing`, in the committee's order.
  const operators = createSigners('nexus/testing operator', 4).sort((a, b) =>
    Number(BigInt(a.address) - BigInt(b.address)),
  )
  const signers = [keeper, stranger, publisher, ...free, ...seats, ...operators]
  const chain = await openChain(
    '2013-01-01',
    signers.map(({ privateKey }) => privateKey),
  )
  const { manifest } = await deployNexus(createRecorder(chain), { seats: seats.map(({ address }) => address) })
  const mints = signers.map(({ address }) => encode('TestStablecoin', 'mint', address, usd(1e6)))
  for (const data of mints) await chain.send({ from: keeper.address, to: manifest.assets.nxUSD, data })

  const drought = await createOffer('06-01..07-31', 'below 35 mm: 100 %')
  const network = { chain, manifest, signers, keeper, stranger, publisher, free, seats, operators, drought }
  const stage = openStage(network)
  await adapt?.(stage)
  const [, contentHash] = /"modelCodeHash":"(0x\w{64})"/.exec(toJson(drought))
  const release = {
    name: 'rain-sum',
    version: 2 ** 32,
    contentHash,
    sbomHash: contentHash,
    uri: 'pkg:generic/rain-sum',
  }
  const [{ args }] = await stage.components.write(publisher.address, 'propose', MODEL, release)
  await stage.decide(stage.components.call('certify', args.componentId, 2, 3, chain.now() + 700 * DAY, hash('tested')))
  await stage.goTo('2015-01-02')
  return { ...network, model: args.componentId, setUpCalls: stage.tape.setUp, rewind: await chain.mark() }
}
