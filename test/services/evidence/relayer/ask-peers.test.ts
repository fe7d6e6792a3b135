import type { PackReport } from '@nexus/evidence/aep/build'
import { pqKeyHashOf } from '@nexus/evidence/aep/receipt'
import { peersAgree } from '@nexus/evidence/relayer/ask-peers'
import type { Peer } from '@nexus/evidence/relayer/peers'
import { makeReceipt } from '@nexus/evidence/relayer/receipts'
import type { Hex } from '@nexus/kit/canonical'
import { leastQuorum } from '@nexus/kit/report'
import { systemClock as clock } from '@nexus/runtime/service/clock'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Operator, operatorWithKey } from './support/parts.ts'

const hex = (n: number): Hex => `0x${n.toString(16).padStart(64, '0')}`
const report: PackReport = {
  feedId: hex(1),
  aepRoot: hex(2),
  value: 1n,
  from: 1,
  to: 2,
  sequence: 21,
  eql: 3,
  flags: 0,
}
const inputs = [{ name: 'a.csv', sha256: hex(3), obtained: 'own-copy', retrievedAt: '2020-01-01T00:00:00Z' }] as const
/** The first is the one that asks. */
const all = Array.from({ length: 10 }, (_, n) => operatorWithKey(n + 1))

type Answer = (operator: Operator) => ReturnType<Peer['receipt']>
const receiptOf =
  (of: PackReport, configVersion = 1): Answer =>
  async ({ signer }) => ({ kind: 'receipt', bytes: makeReceipt(signer, of, configVersion, inputs).bytes })
const receipt = receiptOf(report)
const refusal =
  (code: string): Answer =>
  async () => ({ kind: 'refused', code, message: '' })
const [restored, refused] = [refusal('restored'), refusal('refused-pack')]
const hanging: Answer = () => new Promise(() => {})
const times = (count: number, answer: Answer) => Array.from({ length: count }, () => answer)

function ask(answers: readonly Answer[], { size = answers.length + 1, patienceMs = 3_600_000 } = {}) {
  const members = all.slice(0, size)
  const peers = answers.map((answer, index): Peer => {
    const one = all[index + 1] ?? expect.fail('too many peers')
    const never = () => expect.fail('only receipts are asked for')
    return {
      ...{ operator: one.address, url: '', pqPublicKeyHash: undefined, receipt: () => answer(one) },
      ...{ attest: never, offerPack: never, packsSince: never, pack: never },
    }
  })
  return peersAgree(
    { clock, log, patienceMs, peers: new Map(peers.map(peer => [peer.operator, peer])) },
    { aepId: report.aepRoot, report },
    {
      ...{ version: 1, quorum: leastQuorum(size), operators: members.map(({ address }) => address) },
      pqKeyHashes: members.map(({ signer }) => pqKeyHashOf(signer.mlDsaPublicKey)),
    },
  )
}

describe('a restored operator that asks its peers', () => {
  /** Each as `receipts+restored`; the other peers are bound to another pack. */
  const ENOUGH = {
    1: [],
    4: ['3+0'],
    7: ['4+2', '5+0', '5+1', '6+0'],
    10: ['5+4', '6+3', '7+0', '7+1', '7+2', '8+0', '8+1', '9+0'],
  }
  for (const [size, expected] of Object.entries(ENOUGH))
    it(`signs in a committee of ${size} only after these answers: ${expected.join(', ') || 'none'}`, async () => {
      const peers = Number(size) - 1
      const enough: string[] = []
      for (let receipts = 0; receipts <= peers; receipts++)
        for (let lost = 0; receipts + lost <= peers; lost++)
          if (
            await ask([
              ...times(receipts, receipt),
              ...times(lost, restored),
              ...times(peers - receipts - lost, refused),
            ])
          )
            enough.push(`${receipts}+${lost}`)
      expect(enough).to.deep.equal(expected)
    })

  const [, first = expect.fail('there are ten')] = all
  for (const [what, answer] of Object.entries<Answer>({
    'the receipt of another peer': () => receipt(first),
    'a receipt for another pack': receiptOf({ ...report, aepRoot: hex(9) }),
    'a receipt under another committee': receiptOf(report, 2),
    'bytes that are no receipt': async () => ({ kind: 'receipt', bytes: new Uint8Array(9) }),
    'an error': () => Promise.reject(new Error('down')),
  }))
    it(`does not count ${what}`, async () => {
      expect(await ask([...times(4, receipt), answer, refused])).to.equal(false)
      expect(await ask([...times(4, receipt), answer, restored]), 'nor as restored').to.equal(false)
    })

  it('does not count a peer that the committee does not name', async () => {
    expect(await ask([...times(4, receipt), restored, refused, restored], { size: 7 })).to.equal(false)
  })

  it('does not wait for a peer that hangs once it has enough, and gives up on one that it needs', async () => {
    expect(await ask([hanging, ...times(5, receipt)])).to.equal(true)
    expect(await ask([hanging, ...times(4, receipt), restored], { patienceMs: 20 })).to.equal(false)
  })
})
