import { DAY } from '@nexus/kit/time'
import { toHex, zeroHash } from 'viem'
import { hash, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'
import { RISING } from './group.ts'

/** A publisher proposes a template for covers, and the seats certify it. */
export async function template(stage: Stage) {
  const { manifest, components, stranger, token } = stage
  const publisher = stage.parties.publisher.address
  const store = stage.at('TermsStore', manifest.termsStore)
  const products = stage.at('CoverProducts', manifest.contracts.CoverProducts)
  const feedId = hash('river')
  const formulaId = await store.read('publishFormula', ...RISING)
  await store.write(publisher, 'publishFormula', ...RISING)
  await store.write(publisher, 'publishFeed', toHex('river'))
  const [from, to] = [stage.now() + 30 * DAY, stage.now() + 60 * DAY]
  const rules = { minEql: 3, evidence: 0, readings: 0, waitingSeconds: DAY, reportingDeadline: to + 180 * DAY }
  const terms = { version: 1, feedId, formulaId, asset: token.address, coverAssets: usd(900), from, to, ...rules }
  const [termsHash] = await store.read('publishTerms', terms)
  await store.write(publisher, 'publishTerms', terms)
  const contentHash = await components.read('templateKey', formulaId, feedId)
  const release = { name: 'flood', version: 2 ** 32, contentHash, sbomHash: contentHash, uri: 'pkg:generic/flood' }
  const [{ args }] = await components.write(publisher, 'proposeTemplate', formulaId, feedId, release)
  await stage.begin()

  await components.may(publisher, 'withdraw', args.componentId)
  await stage.decide(components.call('certify', args.componentId, 2, 3, stage.now() + 700 * DAY, hash('tested')))
  await store.may(stranger, 'enforceTerms', termsHash)
  const evidence = { reportSeconds: 30 * DAY, minEql: 3, acceptsProvisional: false, paysAnyReading: false }
  await products.may(stranger, 'publish', { feedId, formulaId, insteadId: zeroHash, ...evidence })
  await products.may(stranger, 'publishDocument', toHex('Wording'))
  await noteOpenCalls(stage)
  return ['publisher']
}

/** Notes the calls that succeed on any network, at any time. */
async function noteOpenCalls(stage: Stage) {
  const { manifest, bonds, pools, stranger, token } = stage
  const access = stage.at('AccessManager', manifest.accessManager)
  const book = stage.at('PoolCompensation', manifest.contracts.PoolCompensation)
  await access.may(stranger, 'multicall', [])
  await access.may(stranger, 'renounceRole', 1, stranger)
  await book.may(stranger, 'backDisputed', 0, 0, bonds.address, 0)
  await pools.may(stranger, 'setBook', 0)
  await pools.may(stranger, 'multicall', [pools.call('setApprovalForAll', stage.keeper, true).data])
  const permit = [token.address, usd(1), stage.now() + DAY, 0, zeroHash, zeroHash]
  await pools.may(stranger, 'permit', ...(await pools.sign([stranger], stranger, 'permit', ...permit)))
  await stage
    .at('CoverProducts', manifest.contracts.CoverProducts)
    .may(stranger, 'setBonds', bonds.address, book.address)
  await stage.at('DisputeBond', manifest.disputeBond).may(stranger, 'addOperatorBonds', bonds.address)
}
