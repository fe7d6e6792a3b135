import { carry, deployMailbox } from '../../support/mailbox.ts'
import { describeJourney } from './journey.ts'

let relay: () => Promise<unknown>

describeJourney('a mirror on a second chain', {
  async deploy(home, away) {
    const [homeMailbox, mailbox] = await Promise.all([deployMailbox(home), deployMailbox(away)])
    relay = () => carry({ ...home, mailbox: homeMailbox }, { ...away, mailbox })
    return { homeMailbox, mailbox }
  },
  relay: () => relay(),
})
