import { randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { bank } from './answers.ts'
import { type AnswerFile, dateOf, type Institution, type Taken } from './institution.ts'

export interface Bank {
  /** Puts a file into `in/`. */
  give(bytes: Uint8Array): void
  /** Takes the files in `in/`, and writes the answers that are due. */
  work(): void
  /** Lets days pass. */
  pass(days: number): void
  /** Names of the answers. */
  answers(): string[]
  /** Whether it has a file with this ID. */
  has(message: string): boolean
  balance(): { amount: string; currency: string } | null
}

/**
 * A bank, or a provider of mobile money, in a folder: customers put files into `in/`, answers are in `out/`. It can be stopped at any moment: what it took is in `received/`, by one
 * renaming, and the answers follow from that.
 */
export function openBank(
  folder: string,
  report: (problem: string) => void,
  institution: Institution<Taken> = bank,
): Bank {
  const [incoming, outgoing, received] = ['in', 'out', 'received'].map(name => path.join(folder, name)) as [
    string,
    string,
    string,
  ]
  for (const one of [incoming, outgoing, received]) mkdirSync(one, { recursive: true })
  const { ending } = institution
  const isPayments = new RegExp(`^[^.].*\\.${ending}$`, 'i')
  const dayFile = path.join(folder, 'day')
  const today = () => (existsSync(dayFile) ? Number(readFileSync(dayFile, 'utf8')) : 0)
  const memories = new Map<string, Taken & { day: number }>()
  const remember = () => {
    for (const name of readdirSync(received).sort())
      if (!memories.has(name))
        memories.set(name, {
          ...institution.read(readFileSync(path.join(received, name))),
          day: Number.parseInt(name, 10),
        })
    return [...memories.values()]
  }
  const write = ({ name, text }: AnswerFile) => {
    const file = path.join(outgoing, name)
    if (!existsSync(file)) replace(file, text())
  }
  const has = (message: string) => remember().some(one => one.message === message)
  const reported = new Set<string>()

  const take = (name: string) => {
    const file = path.join(incoming, name)
    const bytes = readFileSync(file)
    let message: string
    try {
      message = institution.read(bytes).message
    } catch (error) {
      // Somebody may still be copying it.
      const problem = `${name} cannot be read (${(error as Error).message}): it stays in the folder`
      if (!reported.has(problem)) report(problem)
      reported.add(problem)
      return
    }
    if (has(message)) {
      write(institution.copyRefusal(message, dateOf(today())))
      rmSync(file)
    } else renameSync(file, path.join(received, `${today()}-${encodeURIComponent(message)}.${ending}`))
  }

  const work = () => {
    for (const name of readdirSync(incoming).sort()) if (isPayments.test(name)) take(name)
    for (const file of institution.answersUntil(today(), remember())) write(file)
  }
  return {
    has,
    balance: () => institution.balance(today(), remember()),
    give: bytes => replace(path.join(incoming, `${randomUUID()}.${ending}`), bytes),
    work,
    pass(days) {
      work()
      replace(dayFile, `${today() + days}`)
      work()
    },
    answers: () =>
      readdirSync(outgoing)
        .filter(name => !name.startsWith('.'))
        .sort(),
  }
}

/** Whole or not at all. */
function replace(file: string, text: string | Uint8Array): void {
  const temporary = path.join(path.dirname(file), `.${path.basename(file)}.tmp`)
  writeFileSync(temporary, text)
  renameSync(temporary, file)
}
