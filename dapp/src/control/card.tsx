import { describeControl, readControl } from '@nexus/payout/control/read'
import type { Suite } from '../chain/open.ts'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { keepOnce } from '../ui/read.ts'
import { fetchCards } from './cards.ts'
import { useControlWords } from './words.ts'
import './control.css'

async function readStatements(suite: Suite) {
  const [block, published] = await Promise.all([suite.client.getBlock(), keepOnce('cards', fetchCards)])
  return describeControl(await readControl(suite, block, published), suite.config.names)
}

/** Who runs the operators, and who holds power. */
export function ControlCard() {
  const { say } = useControlWords()
  const { data, pending } = useLive('control', readStatements)
  const sentences = data?.map(({ key, values }) => say(key, values))
  return (
    <Card className="who-runs" title={say('control.title')}>
      {sentences?.map(text => <p key={text}>{text}</p>) ?? pending}
    </Card>
  )
}
