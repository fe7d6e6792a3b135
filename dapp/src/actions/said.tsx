import type { Message } from '@nexus/kit/message'
import { useSay } from './say.ts'
import './actions.css'

/** A message as text. */
export function Said({ message }: { message: Message }) {
  const text = useSay()(message)
  return (
    <span className="said" key={text}>
      {text}
    </span>
  )
}
