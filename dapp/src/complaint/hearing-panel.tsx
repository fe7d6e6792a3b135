import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { lazy, Suspense } from 'react'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useLive } from '../ui/live.tsx'
import { Loading } from '../ui/loading.tsx'

/** Few measurements have a hearing, so its code loads only then. */
const HearingSeats = lazy(async () => ({ default: (await import('./hearing-seats.tsx')).HearingSeats }))

async function hasHearing({ client, manifest }: Suite, aepId: Hex): Promise<boolean> {
  const address = manifest.contracts?.['EvidenceHearings']
  const call = { abi: evidenceHearingsAbi, functionName: 'hearingOf', args: [aepId] } as const
  return address !== undefined && (await client.readContract({ ...call, address })).state !== 0
}

/** The panel of a hearing on evidence: its draw, its arbiters' steps, their votes and reasons. Nothing without a hearing. */
export function HearingPanel({ aepId, changed }: { aepId: Hex; changed(): void }) {
  const { data, error, pending } = useLive(`has hearing ${aepId}`, suite => hasHearing(suite, aepId))
  if (!data) return error ? pending : null
  return (
    <Suspense fallback={<Loading />}>
      <HearingSeats aepId={aepId} stepped={changed} />
    </Suspense>
  )
}
