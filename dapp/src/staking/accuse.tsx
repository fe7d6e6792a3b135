import { planDeclared } from '@nexus/actions/action'
import { proveIndexOfZip } from '@nexus/evidence/aep/index-proof'
import { Refusal } from '@nexus/kit/refusal'
import { connect } from '@nexus/lib/connect'
import { readBondLedger } from '@nexus/staking/operator-bonds/ledger'
import { accuse } from '@nexus/staking/proofs/accuse'
import { parseContradictions } from '@nexus/staking/proofs/conflicts'
import { listConflicts, listUnpunished } from '@nexus/staking/proofs/proofs'
import { Flag } from 'lucide'
import { useState } from 'react'
import type { Hex } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { Card } from '../ui/layout.tsx'
import { messageOf } from '../ui/message.ts'
import { OpenFile } from '../ui/open-file.tsx'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import { Row, Rows } from '../ui/row.tsx'
import * as formats from '../words/formats.ts'
import { useStakingWords } from './words.ts'

interface Offence {
  kind: 'fault' | 'conflict'
  reading: Hex
  proof: string
}

/** Null if the relayer gave no answer. A store of packs has no such list. */
async function fetchContradictions(relayer: string): Promise<string | null> {
  try {
    const response = await fetch(`${relayer}/contradictions`, { signal: AbortSignal.timeout(10_000) })
    if (response.status === 404) return ''
    const text = await response.text()
    return parseContradictions(JSON.parse(text)) ? text : null
  } catch {
    return null
  }
}

/** The offences for which the contract would take bonds now. */
async function findOffences(suite: Suite) {
  const [chain, ledger, { timestamp }, answers] = await Promise.all([
    connect(suite.base, suite.manifest),
    readBondLedger(suite),
    suite.client.getBlock(),
    Promise.all(suite.config.relayers.map(fetchContradictions)),
  ])
  const lists = answers.flatMap(proof =>
    proof ? { proof, reports: parseContradictions(JSON.parse(proof)) ?? [] } : [],
  )
  const [faults, conflicts] = await Promise.all([
    listUnpunished(chain, ledger, Number(timestamp)),
    listConflicts(
      chain,
      lists.flatMap(({ reports }) => reports),
    ),
  ])
  const suspects = conflicts.flatMap(({ aepId, others }) =>
    ['', ...lists.filter(({ reports }) => reports.some(one => others.includes(one))).map(({ proof }) => proof)].map(
      (proof): Offence => ({ kind: 'conflict', reading: aepId, proof }),
    ),
  )
  const accepted = suspects.map(async offence => {
    try {
      // Any account can accuse, so any stands for the reader's.
      await planDeclared({ chain, account: suite.manifest.registry }, accuse, { ...offence })
      return [offence]
    } catch (error) {
      if (error instanceof Refusal) return []
      throw error
    }
  })
  const all = [
    ...(await Promise.all(accepted)).flat(),
    ...faults.map(({ aepId }): Offence => ({ kind: 'fault', reading: aepId, proof: '' })),
  ]
  return {
    offences: [...new Map(all.map(offence => [offence.reading, offence])).values()],
    silent: answers.filter(answer => answer === null).length,
  }
}

function Offences({ search, changed }: { search: number; changed(): void }) {
  const { say } = useStakingWords()
  const suite = useSuite()
  const { data, error, again } = useRead(`offences ${search}`, () => findOffences(suite))
  const [punished, setPunished] = useState<readonly Hex[]>([])
  if (!data) return <Pending error={error} retry={again} />
  return (
    <>
      <p role="status">
        {data.offences.length === 0 && say('accuse.none')}{' '}
        {data.silent > 0 && say('accuse.silent', { count: data.silent })}
      </p>
      <Rows>
        {data.offences.map(({ kind, reading, proof }) => (
          <Row
            key={reading}
            icon={Flag}
            tone="bad"
            href={`#/evidence/${reading}`}
            title={say(`accuse.${kind}`, { reading: formats.short(reading) })}
          >
            <ActionButton
              action={accuse}
              given={{ reading, proof }}
              isMain
              isOffered={!punished.includes(reading)}
              changed={changed}
              done={() => setPunished([...punished, reading])}
            />
          </Row>
        ))}
      </Rows>
    </>
  )
}

/** The search reads every anchor, so it waits to be asked. */
export function Accuse({ changed }: { changed(): void }) {
  const { say } = useStakingWords()
  const [search, setSearch] = useState(0)
  const [text, setText] = useState('')
  function opened(content: string, bytes: Uint8Array): void {
    setText('')
    setText(content.startsWith('PK') ? JSON.stringify(proveIndexOfZip(bytes)) : content)
  }
  const proof = (
    <>
      <OpenFile
        label={say('accuse.file')}
        types=".json,.zip"
        opened={opened}
        explain={error => `${say('accuse.bad-pack')} (${messageOf(error)})`}
      />
      <input type="hidden" name="proof" value={text} />
      <p role="status">{text && say('file.read')}</p>
    </>
  )
  return (
    <Card title={say('accuse.title')}>
      <p>{say('accuse.text')}</p>
      <div className="actions">
        <button type="button" onClick={() => setSearch(Date.now())}>
          {say('accuse.search')}
        </button>
        <ActionButton
          action={accuse}
          button={say('accuse.with-file')}
          given={{ reading: '' }}
          controls={{ proof }}
          changed={changed}
        />
      </div>
      {search > 0 && <Offences key={search} search={search} changed={changed} />}
    </Card>
  )
}
