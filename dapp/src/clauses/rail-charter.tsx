import { readCharter } from '@nexus/governance/rail/charter'
import type { RailView } from '@nexus/governance/rail/read'
import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'
import { Clauses } from './clauses.tsx'

export function RailCharter({ rail }: { rail: RailView }) {
  const suite = useSuite()
  const read = useRead(`charter ${rail.id} ${rail.page.charterHash}`, () => readCharter(suite, rail), 60_000)
  return <Clauses read={read} />
}
