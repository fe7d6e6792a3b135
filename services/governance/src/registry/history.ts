import { type HistoryEntry, withReasons } from '@nexus/actions/reasons'
import type { Message } from '@nexus/kit/message'
import { textIn } from '@nexus/kit/published-text'
import type { GovernedNetwork } from '../contracts.ts'
import { readOpened } from '../decisions.ts'
import { say } from '../nvm/messages.ts'
import type { ComponentView } from './component.ts'

const STEPS: Readonly<Record<string, Message>> = {
  ComponentProposed: say('didPropose'),
  ComponentCertified: say('didCertify'),
  CaseOpened: say('didOpenCase'),
  CaseAnswered: say('didAnswer'),
  ComponentSuspended: say('didSuspend'),
  CaseClosed: say('didCloseCase'),
  ComponentDelisted: say('didDelist'),
}

/** The steps of a component. The reason of a step of the seats is the rationale of their decision. */
export async function readComponentHistory(
  network: GovernedNetwork,
  { history }: ComponentView,
): Promise<HistoryEntry[]> {
  const opened = network.manifest.governance ? await readOpened(network) : []
  const texts = opened.flatMap(({ proposal: { rationaleURI, rationaleHash } }) => {
    const text = textIn(rationaleURI, rationaleHash)
    return text === null ? [] : [[rationaleHash, text] as const]
  })
  const rationales = new Map(texts)
  const entries = history.flatMap(({ event, at, by, reasonHash, tx }) => {
    const what = STEPS[event]
    const reason = reasonHash ? { reasonHash, reason: rationales.get(reasonHash) } : {}
    return what && tx
      ? [{ at, tx, account: by === network.manifest.governance?.safe ? null : by, what, ...reason }]
      : []
  })
  return withReasons(network, entries)
}
