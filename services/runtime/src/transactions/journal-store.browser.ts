import type { JournalStore } from './journal.ts'

const locate = (name: string) => `nexus.journal.${name}`

export const openJournalStore = (): JournalStore => ({
  locate,
  async read(name) {
    try {
      return localStorage.getItem(locate(name)) ?? undefined
    } catch {
      return undefined // a worker or a sandboxed frame has no storage, and so has written nothing
    }
  },
  async write(name, text) {
    if (text === undefined) localStorage.removeItem(locate(name))
    else localStorage.setItem(locate(name), text)
  },
})
