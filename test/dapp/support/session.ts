import type { Browser } from 'playwright-core'
import { launchChromium } from './chromium.ts'
import { type RecordedRun, startDemoRun, startRecordedRun } from './recorded-run.ts'

export interface Session {
  browser: Browser
  run: RecordedRun
}

let launched: Promise<Browser | null> | undefined
let released: Promise<RecordedRun> | undefined
let demo: Promise<RecordedRun> | undefined

/** One browser for all files of tests. The calling suite is skipped where there is no Chromium. */
export async function sharedBrowser(suite: Mocha.Context): Promise<Browser> {
  launched ??= launchChromium()
  const browser = await launched
  if (browser) return browser
  console.log('skipped: the web pages need Chromium: install the Debian package chromium-headless-shell or chromium')
  return suite.skip()
}

/** The shared chain with the released policy books. */
export async function startSession(suite: Mocha.Context): Promise<Session> {
  const browser = await sharedBrowser(suite)
  released ??= startRecordedRun()
  return { browser, run: await released }
}

/** The shared chain that `nexus up --once` leaves. Tests only read it. */
export async function startDemoSession(suite: Mocha.Context): Promise<Session> {
  const browser = await sharedBrowser(suite)
  demo ??= startDemoRun()
  return { browser, run: await demo }
}

let later: Promise<RecordedRun> | undefined

/** A second chain, for tests that move its clock by weeks: the others need a season that has not begun. */
export const startLaterRun = (): Promise<RecordedRun> => {
  later ??= startRecordedRun()
  return later
}

after(async () => {
  await (await launched)?.close()
  for (const run of [later, released, demo]) await (await run)?.stop()
})
