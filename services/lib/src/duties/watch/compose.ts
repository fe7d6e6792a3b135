/** Turns what was gathered into the notices that a recipient has not had yet. */
import type { Duty } from '@nexus/actions/duty'
import { indented } from '@nexus/governance/watch/lines'
import type { News } from '@nexus/governance/watch/read-news'
import { printable } from '@nexus/kit/printable'
import { describeDuty } from '../describe.ts'
import { kindOf } from '../kinds.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import { type DutyCommands, detailLines, titleOf } from '../text.ts'
import type { Gathered } from './gather.ts'
import type { DutyJournal, DutyNotice, Entry } from './journal.ts'
import type { Recipient } from './recipients.ts'
import { nextNotice, type Occasion, type Told } from './reminders.ts'

const occasions: Record<Occasion, { kind: string; lead: string }> = {
  began: { kind: 'duty', lead: '' },
  moved: { kind: 'duty-moved', lead: 'New deadline: ' },
  soon: { kind: 'duty-soon', lead: 'Reminder: ' },
  last: { kind: 'duty-soon', lead: 'Last reminder: ' },
}

const ABOUT_ID = /^(veto|finding|proposal|recovery|replacement|announcement)(-soon)?$/
/** Such news has a reminder of its own. */
const REMINDS = /^(veto|finding)(-soon)?$/

/** Whether both are about the same thing. They are then one notice, with the kind and subject of the news. */
function isAbout({ kind, subject }: News, { id, page }: Duty): boolean {
  const longestWord = subject.split(' ').reduce((a, b) => (b.length > a.length ? b : a))
  return (
    ABOUT_ID.test(kind) && longestWord.length >= 40 && `${id} ${page}`.toLowerCase().includes(longestWord.toLowerCase())
  )
}

interface ComposeDeps {
  journal: DutyJournal
  /** Undefined if the chain does not answer. Nothing was gathered then. */
  snapshot: Snapshot | undefined
  /** The URL of the web app. */
  site: string | undefined
  commands: DutyCommands
}

const NOT_READ = '    Warning: what it would do could not be read. Look at its page.'

async function explain(chain: Snapshot, duty: Duty): Promise<string[]> {
  const lines = await kindOf(duty)
    .explain?.(chain, duty)
    .catch(() => null)
  if (lines === null) return [NOT_READ]
  return lines?.length
    ? ['    In detail, where names and texts can be written by others:', ...lines.map(line => `  ${indented(line)}`)]
    : []
}

export async function compose(
  { journal, snapshot, site, commands }: ComposeDeps,
  to: Recipient,
  gathered: Gathered,
): Promise<Entry> {
  const news = [...new Map(gathered.news.map(one => [`${one.kind} ${one.subject}`, one])).values()]
  const unclaimed = new Set(news)
  const duties = new Map<string, Told>()
  const notices: Promise<DutyNotice>[] = []
  const isKnown = journal.knows(to)
  const readMessage = async ({ message, readInFull }: News) =>
    (await readInFull?.().catch(() => `${message}\n${NOT_READ}`)) ?? message

  async function write(chain: Snapshot, open: Gathered['duties'][number], occasion: Occasion, about?: News) {
    const duty = { ...describeDuty(open), account: open.account }
    const details = detailLines(duty, chain.now, commands, site).map(line => `    ${line}`)
    if (about) {
      const message = [await readMessage(about), printable(`    Your duty: ${titleOf(duty)}`), ...details].join('\n')
      return { kind: about.kind, subject: about.subject, message, duty }
    }
    const { kind, lead } = occasions[occasion]
    const effects = await explain(chain, open)
    return {
      kind,
      subject: duty.id,
      message: [printable(`${lead}${titleOf(duty)}`), ...details, ...effects].join('\n'),
      duty,
    }
  }

  if (snapshot)
    for (const duty of gathered.duties) {
      const { occasion, told } = nextNotice(journal.toldOf(to, duty.id), duty.deadline, snapshot.now)
      duties.set(duty.id, told)
      const about = [...unclaimed].find(one => isAbout(one, duty))
      if (about) unclaimed.delete(about)
      // The database has it as news alone, or the news reminds by itself.
      const isCovered =
        about && ((occasion === 'began' && !isKnown) || (occasion === 'soon' && REMINDS.test(about.kind)))
      if (about && !journal.isTold(to, about)) notices.push(write(snapshot, duty, 'began', about))
      else if (occasion && !isCovered) notices.push(write(snapshot, duty, occasion))
    }
  for (const one of unclaimed)
    if (!journal.isTold(to, one))
      notices.push(readMessage(one).then(message => ({ kind: one.kind, subject: one.subject, message })))
  return { notices: await Promise.all(notices), news, duties, isComplete: gathered.unread.length === 0 }
}
