import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readTemplate, type Template } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { importPeople } from '@nexus/payments/transfers/import'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { nexus } from '../../../support/nexus.ts'

export const AT = '2026-05-04T09:00:00.000Z'

/** A new folder for each test, in which `nexus pay` runs. The user's home is its folder `home`. */
export function useFolder() {
  let folder = ''
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-privacy-'))
  })
  afterEach(() => rmSync(folder, { recursive: true }))
  const at = (...names: string[]) => path.join(folder, ...names)
  const run = (line: string, env: NodeJS.ProcessEnv = {}) =>
    nexus(['pay', ...line.split(' ')], { cwd: folder, env: { PATH: process.env['PATH'], HOME: at('home'), ...env } })
  return {
    at,
    run,
    /** The document of a command that succeeds. */
    async pay(line: string, env?: NodeJS.ProcessEnv) {
      const { status, stdout, stderr } = await run(`${line} --json`, env)
      expect(status, `${line}: ${stderr}`).to.equal(0)
      return JSON.parse(stdout)
    },
    /** The error of a command that fails. */
    async refusal(line: string, env?: NodeJS.ProcessEnv): Promise<{ code: string; message: string }> {
      const { status, stderr } = await run(`${line} --json`, env)
      expect(status, `${line}: ${stderr}`).to.equal(2)
      return JSON.parse(stderr)
    },
  }
}

export function addList(
  store: Store,
  purpose: string,
  rows: readonly string[],
  template: Template = readTemplate('mobile-money'),
) {
  const read = readPeople(Buffer.from(rows.join('\n')), template)
  const request = {
    ...read,
    template,
    purpose,
    isPurposeGiven: true,
    file: 'list.csv',
    by: 'officer',
    at: AT,
    retry: false,
  }
  return store.atomically(() => importPeople(store, request))
}

export const households = (count: number): string[] => [
  'id,name,phone,amount',
  ...Array.from({ length: count }, (_, n) => `HH-${70_000 + n},Wanjiru Kamau,07123${40_000 + n},4500`),
]
/** What `households` has of a person, as the ledger spells it. */
export const HOUSEHOLD_DATA = ['HH-700', 'Wanjiru', '7123400']
