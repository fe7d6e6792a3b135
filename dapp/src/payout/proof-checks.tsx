import { parseProof } from '@nexus/kit/proof-file'
import type { NamedStep } from '@nexus/payout/reconstruct/named-step'
import { requireProofOf } from '@nexus/payout/reconstruct/proof/chain'
import { useState } from 'react'
import type { Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Copy } from '../ui/copy.tsx'
import { messageOf } from '../ui/message.ts'
import { OpenFile } from '../ui/open-file.tsx'
import { useRead } from '../ui/read.ts'
import type { MessageKey } from '../words/words.tsx'
import { Check, type Verdict } from './check.tsx'
import { type Checked, checkPayout, type Method } from './proof.ts'
import { useProofWords } from './words.ts'

const GROUPS: readonly (readonly [MessageKey, readonly NamedStep['step'][]])[] = [
  ['check.promise', ['terms']],
  ['check.recipe', ['feed']],
  ['check.data', ['root']],
  ['check.signatures', ['signatures', 'committee', 'history']],
  ['check.formula', ['formula']],
  ['check.payment', ['amount', 'transfer']],
]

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
    const proof = parseProof(bytes, 'this file')
    requireProofOf(proof, chain, tx)
    choose(proof)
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

function verdictOf(steps: Checked['steps']): Verdict {
  if (steps.every(({ ok }) => ok)) return 'holds'
  return steps.some(({ ok, expected }) => !ok && expected !== null) ? 'differs' : 'not-checked'
}

function Results({ tx, method, id, scan }: { tx: Hex; method: Method; id: number; scan: () => void }) {
  const { say } = useProofWords()
  const suite = useSuite()
  const { data, error } = useRead(`proof ${tx} ${id}`, () => checkPayout(suite, tx, method))
  if (data === undefined)
    return <p role="status">{error ? `${say('check.not-checked')}: ${messageOf(error)}` : say('check.checking')}</p>
  const holds = data?.steps.every(({ ok }) => ok) ?? false
  const isFaulty = data?.steps.some(({ ok, step }) => !ok && step !== 'root') ?? true
  return (
    <>
      {data === null && <p>{say('proof.none')}</p>}
      {holds && method !== 'scan' && <p>{say('proof.used')}</p>}
      <ol>
        {GROUPS.map(([title, names]) => {
          const steps = data?.steps.filter(({ step }) => names.includes(step)) ?? []
          return (
            steps.length > 0 && (
              <Check key={title} title={say(title)} verdict={verdictOf(steps)} why={steps.find(({ ok }) => !ok)?.note}>
                {null}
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
