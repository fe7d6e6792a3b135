/** An officer who overlooks the recovery of her Safe loses it, so the first page shows each one that is pending. */
import type { Duty } from '@nexus/actions/duty'
import { html } from '@nexus/kit/markup'
import { messageText } from '@nexus/kit/message'
import { pageMessage } from '../messages.ts'
import { type Content, card, moment, note, quiet, text } from '../parts.ts'
import type { Visit } from '../routes.ts'

const PATIENCE_MS = 1_000

function recoveryCard({ id, task, ifSilent, deadline }: Duty): Content {
  const from = deadline === null ? '' : ` That is possible from ${moment(new Date(deadline * 1_000).toISOString())}.`
  return card(
    "An officer's Safe is being recovered",
    [
      note(`${messageText(task)}.`),
      note(`${messageText(ifSilent)}${from}`),
      quiet(
        html`To cancel it, an owner of the Safe opens <strong>Mine</strong> in the web app, or runs <code>nexus duty ${id}</code>.`,
      ),
    ],
    'bad',
  )
}

/** Reading a timelock's events can take long, so it holds up no round, and its result is kept for some minutes. */
export async function recoveryCards({ settings: { payouts, listRecoveries }, background }: Visit): Promise<Content> {
  if (!payouts || !listRecoveries) return ''
  const job = background.recoveries.start('officers', '', async () => {
    const { network, terms } = await payouts.connect()
    return (await Promise.all([terms.initiator, terms.approver].map(safe => listRecoveries(network, safe)))).flat()
  })
  try {
    const duties = await background.recoveries.wait(job, PATIENCE_MS)
    return (
      duties?.map(recoveryCard) ?? quiet("The server is still checking whether an officer's Safe is being recovered.")
    )
  } catch (error) {
    return note(
      text(`It is not known whether an officer's Safe is being recovered. ${pageMessage(background.explain(error))}`),
    )
  }
}
