/** The bar's text and buttons while the visitor plays the five jobs. */
import {
  type JobView,
  jobNames,
  type Move,
  type Role,
  samples,
} from '../../services/practice/src/local/play/protocol.ts'
import { openSample } from './sample.ts'
import { usePlayWords } from './words.ts'

/** The only field for a file on the form of a table. */
const PAYEES_FIELD = 'main form input[type=file]:not([name=history])'
const PROCEEDING = ['vote', 'struck', 'sealed', 'ruled', 'appealed', 'lie'] as const

export function JobText({ job: { name, step, page } }: { job: JobView }) {
  const { say } = usePlayWords()
  const title = say('job.title', {
    number: `${jobNames.indexOf(name) + 1}`,
    count: `${jobNames.length}`,
    job: say(`job.${name}`),
  })
  return (
    <>
      <a href={page}>{title}</a> {say(`step.${step}`)}
    </>
  )
}

interface JobButtonsProps {
  job: JobView
  player: Role
  isActing: boolean
  choose(role: Role, page: string): void
  make(move: Move): void
  act(work: () => Promise<void>): void
}

export function JobButtons({ job: { step, role, page, moves }, player, isActing, choose, make, act }: JobButtonsProps) {
  const { say } = usePlayWords()
  const button = (label: string, pressed: () => void, className = 'main') => (
    <button key={label} type="button" className={className} disabled={isActing} onClick={pressed}>
      {label}
    </button>
  )
  const proceeding = PROCEEDING.find(one => one === step)
  const isOwn = role === player
  return (
    <>
      {!isOwn &&
        !moves.includes('next-job') &&
        button(say('job.turn', { role: say(`role.${role}`) }), () => choose(role, page))}
      {isOwn && step === 'table' && button(say('sample'), () => act(() => openSample(samples.table, PAYEES_FIELD)))}
      {isOwn && step === 'ring' && button(say('job.marked'), () => act(() => openSample(samples.ring)))}
      {isOwn && proceeding && moves.includes('proceed') && button(say(`proceed.${proceeding}`), () => make('proceed'))}
      {moves.includes('next-job') && button(say('job.next'), () => make('next-job'))}
      {moves.includes('skip') && button(say('job.skip'), () => make('skip'), '')}
    </>
  )
}
