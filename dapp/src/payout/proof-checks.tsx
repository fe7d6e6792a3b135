import { parseProof } from '@nexus/kit/proof-file'
import type { CheckPayoutReturnType, PayoutStep } from '@nexus/lib/actions/check-payout'
import { requireProofOf } from '@nexus/payout/reconstruct/proof/chain'
import { combineVerdicts } from '@nexus/payout/reconstruct/verdict'
import { useState } from 'react'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { Copy } from '../ui/copy.tsx'
import { messageOf } from '../ui/message.ts'
import { OpenFile } from '../ui/open-file.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { Check } from './check.tsx'
import { useProofWords } from './words.ts'

const GROUPS = [
  ['check.promise', ['terms']],
  ['check.recipe', ['feed']],
  ['check.data', ['root']],
  ['proof.result', ['inputs', 'index']],
  ['check.signatures', ['signatures', 'committee', 'history']],
  ['check.formula', ['formula']],
  ['check.payment', ['amount', 'transfer']],
] as const

const PACK_STEPS: readonly PayoutStep['step'][] = ['root', 'inputs', 'index']

/** Where the page looks for events: in the blocks of a published file, in those of the reader's file, or everywhere. */
type Method = 'published' | 'scan' | Uint8Array

/** Each check of this visit has its own key, since two files for one payout can differ. */
let checks = 0

/**
 * Checks a payout by its proof file. For a cover of a pool it starts with the file that operators publish, and scans only when the
 * reader asks: a scan reads every purchase. The earlier books have their own checks above.
 */
export function ProofChecks({ tx, isOfPools }: { tx: Hex; isOfPools: boolean }) {
  const { say } = useProofWords()
  const { chain } = useSuite()
  const [chosen, setChosen] = useState<{ method: Method; id: number } | null>(
    isOfPools ? { method: 'published', id: 0 } : null,
  )
  const choose = (method: Method) => setChosen({ method, id: ++checks })
  function open(_: string, bytes: Uint8Array): void {
    requireProofOf(parseProof(bytes, 'this file'), chain, tx)
    choose(bytes)
  }
  const command = `nexus reconstruct ${tx}`
  return (
    <section className="checks proof">
      {isOfPools && <h2>{say('checks.title')}</h2>}
      {chosen && <Results tx={tx} method={chosen.method} id={chosen.id} scan={() => choose('scan')} />}
      <OpenFile label={say('proof.open')} types=".json" opened={open} />
      {isOfPools && (
        <>
          <h3>{say('checks.yourself')}</h3>
          <p>{say('checks.yourself-text')}</p>
          <pre>{command}</pre>
          <Copy text={command} label={say('copy')} />
        </>
      )}
    </section>
  )
}

/** @returns null if no store has a usable proof file */
async function check(
  { base, manifest, config }: Suite,
  hash: Hex,
  method: Method,
): Promise<CheckPayoutReturnType | null> {
  const { checkPayout } = await import('@nexus/lib/actions/check-payout')
  const source = typeof method === 'string' ? { scan: method === 'scan' } : { proof: method }
  return checkPayout(base, { manifest, hash, packs: config.relayers, ...source }).catch(error => {
    if (error?.code === 'no-proof') return null
    throw error
  })
}

function Payments({ covers }: Pick<CheckPayoutReturnType, 'covers'>) {
  const { say, locale } = useProofWords()
  return covers.map(
    ({ coverId, asset, paidAssets }) =>
      asset &&
      paidAssets !== null &&
      paidAssets > 0n && (
        <p key={coverId}>{say('check.payment-text', { amount: formats.amount(locale, paidAssets, asset) })}</p>
      ),
  )
}

function Results({ tx, method, id, scan }: { tx: Hex; method: Method; id: number; scan: () => void }) {
  const { say } = useProofWords()
  const suite = useSuite()
  const { data, error } = useRead(`proof ${tx} ${id}`, () => check(suite, tx, method))
  if (data === undefined)
    return <p role="status">{error ? `${say('check.not-checked')}: ${messageOf(error)}` : say('check.checking')}</p>
  const holds = data?.ok ?? false
  const isFaulty = data?.steps.some(({ ok, step }) => !ok && !PACK_STEPS.includes(step)) ?? true
  return (
    <>
      {data === null && <p>{say('proof.none')}</p>}
      {holds && method !== 'scan' && <p>{say('proof.used')}</p>}
      <ol>
        {GROUPS.map(([title, names]) => {
          const steps = data?.steps.filter(({ step }) => names.some(name => name === step)) ?? []
          return (
            steps.length > 0 && (
              <Check
                key={title}
                title={say(title)}
                verdict={combineVerdicts(steps.map(({ verdict }) => verdict))}
                why={steps.find(({ ok }) => !ok)?.note}
              >
                {data && title === 'check.payment' && <Payments covers={data.covers} />}
              </Check>
            )
          )
        })}
      </ol>
      {isFaulty && method !== 'scan' && (
        <p>
          {data && `${say('proof.doubt')} `}
          <button type="button" onClick={scan}>
            {say('proof.scan')}
          </button>
        </p>
      )}
    </>
  )
}
