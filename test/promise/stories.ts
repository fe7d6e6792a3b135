/** The honest stories, by name. */
import type { Story } from './record.ts'
import { complaints, hearing } from './stories/arbiters.ts'
import { bonds, equivocation } from './stories/bonds.ts'
import { expiry, recall, renewal } from './stories/certificate.ts'
import { commons } from './stories/commons.ts'
import { cover } from './stories/cover.ts'
import { dispute, lateTruth, lie } from './stories/false-reading.ts'
import { feed } from './stories/feed.ts'
import { group } from './stories/group.ts'
import { guardian } from './stories/guardian.ts'
import { households } from './stories/households.ts'
import { mirror } from './stories/mirror.ts'
import { passkeys } from './stories/passkeys.ts'
import { orders, runs } from './stories/payouts.ts'
import { rail, removal } from './stories/rail.ts'
import { residents } from './stories/residents.ts'
import { lostProject, round, silentTeller, teller } from './stories/round.ts'
import { seats } from './stories/seats.ts'
import { template } from './stories/template.ts'
import { wetSeason } from './stories/wet-season.ts'

export const stories: Record<string, Story> = {
  cover,
  wetSeason,
  expiry,
  renewal,
  recall,
  lie,
  lateTruth,
  dispute,
  group,
  round,
  lostProject,
  teller,
  silentTeller,
  template,
  commons,
  seats,
  rail,
  removal,
  guardian,
  bonds,
  equivocation,
  feed,
  complaints,
  hearing,
  runs,
  orders,
  residents,
  mirror,
  households,
  passkeys,
}
