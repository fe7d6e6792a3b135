import { connect } from '@nexus/lib/connect'
import { listDuties } from '@nexus/lib/duties/list'
import type { Address } from 'viem'
import { useSay } from '../actions/say.ts'
import { Card } from '../ui/layout.tsx'
import { Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { useMineWords } from './words.ts'

export function Duties({ account }: { account: Address }) {
  const words = useMineWords()
  const say = useSay()
  const { data, pending } = useLive(`duties of ${account}`, async ({ base, manifest }) =>
    listDuties(await connect(base, manifest), account),
  )
  if (!data) return pending
  const links = data.duties.map(({ page, task }) => ({ href: page, main: say(task) }))
  return (
    links.length > 0 && (
      <Card title={words.say('own.votes')}>
        <Links links={links} />
      </Card>
    )
  )
}
