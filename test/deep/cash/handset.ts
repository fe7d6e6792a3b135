import { execSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { expect } from 'chai'
import { chromium, type Locator, type Page } from 'playwright-core'
import { barriers, isTooWide } from '../../dapp/support/barriers.ts'
import { WITHIN_MS } from '../../support/process.ts'

const SIDE = 600
const jsQR: (data: Uint8ClampedArray, width: number, height: number) => { data: string } | null = createRequire(
  import.meta.url,
)('jsqr')

/** The grey pixels of an element, as it is on the screen. */
export async function photograph(element: Locator): Promise<Buffer> {
  const png = (await element.screenshot()).toString('base64')
  const grey = await element.page().evaluate<string>(`(async () => {
    const image = new Image()
    image.src = 'data:image/png;base64,${png}'
    await image.decode()
    const context = new OffscreenCanvas(${SIDE}, ${SIDE}).getContext('2d')
    context.drawImage(image, 0, 0, ${SIDE}, ${SIDE})
    const green = context.getImageData(0, 0, ${SIDE}, ${SIDE}).data.filter((_, n) => n % 4 === 1)
    return btoa(Array.from(green, value => String.fromCharCode(value)).join(''))
  })()`)
  return Buffer.from(grey, 'base64')
}

/** Reads a photograph with another library than the app's. */
export const decode = (grey: Buffer): string | undefined =>
  jsQR(
    new Uint8ClampedArray(4 * grey.length).map((_, n) => grey[n >> 2] ?? 0),
    SIDE,
    SIDE,
  )?.data

/** Types vouchers and presses the buttons, from inside the page, which is many times quicker. @returns the last screen of each */
export const serve = (page: Page, codes: readonly string[]): Promise<string[]> =>
  page.evaluate(`(async () => {
    const find = selector => new Promise(resolve => {
      const look = () => { const found = document.querySelector(selector); if (found) { observer.disconnect(); resolve(found) } }
      const observer = new MutationObserver(look)
      observer.observe(document, { subtree: true, childList: true, attributes: true })
      look()
    }).then(found => new Promise(resolve => setTimeout(resolve, 0, found)))
    const screens = []
    for (const code of ${JSON.stringify(codes)}) {
      const input = await find('main > form input')
      input.value = code
      input.form.requestSubmit()
      if ((await find('.verdict')).matches('.payable')) document.querySelector('.result button').click()
      screens.push((await find('.verdict:not(.payable)')).textContent)
      document.querySelector('.result + button').click()
    }
    return screens
  })()`)

/** A phone: a Chromium process with its own profile on the disk, and a camera that sees a file. */
export async function switchOn(profile: string, url: string, offline: boolean) {
  const film = `${profile}.y4m`
  function holdUp(frames: readonly Buffer[]): void {
    const colour = Buffer.alloc((SIDE * SIDE) / 2, 128)
    const header = Buffer.from(`YUV4MPEG2 W${SIDE} H${SIDE} F2:1 Ip A1:1 C420jpeg\n`)
    writeFileSync(film, Buffer.concat([header, ...frames.flatMap(grey => [Buffer.from('FRAME\n'), grey, colour])]))
  }
  holdUp([Buffer.alloc(SIDE * SIDE)])
  const context = await chromium.launchPersistentContext(profile, {
    executablePath: execSync(
      'command -v chromium || command -v chromium-browser || command -v chromium-headless-shell',
      { encoding: 'utf8' },
    ).trim(),
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
      '--use-fake-ui-for-media-stream',
      '--use-fake-device-for-media-stream',
      `--use-file-for-fake-video-capture=${film}`,
    ],
    viewport: { width: 360, height: 720 },
    deviceScaleFactor: 2,
    offline,
    timeout: WITHIN_MS,
  })
  context.setDefaultTimeout(WITHIN_MS)
  const page = context.pages()[0] ?? (await context.newPage())
  page.on('dialog', dialog => dialog.accept())
  await page.goto(url)
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click()
  return {
    context,
    page,
    press,
    holdUp,
    see: (text: string | RegExp) => page.getByText(text).first().waitFor(),
    async enter(label: string, text: string) {
      await page.getByLabel(label).fill(text)
      await page.getByLabel(label).press('Enter')
    },
    async save(file: string, button = page.getByRole('button', { name: 'Save file' }).first()) {
      const [download] = await Promise.all([page.waitForEvent('download'), button.click()])
      await download.saveAs(file)
    },
    /** Checks the screen for barriers. With NEXUS_SCREENSHOTS, it is kept in that folder. */
    async inspect(name: string) {
      const folder = process.env['NEXUS_SCREENSHOTS']
      if (folder) await page.screenshot({ path: path.join(folder, `cash-${name}.png`), scale: 'css' })
      expect([await isTooWide(page), await barriers(page)], name).to.deep.equal([false, []])
    },
    /** `kill -9` for each process of this browser. */
    async crash() {
      const session = (await context.browser()?.newBrowserCDPSession()) ?? expect.fail('no browser')
      const { processInfo } = await session.send('SystemInfo.getProcessInfo')
      const closed = context.waitForEvent('close')
      for (const { id } of processInfo.toReversed()) process.kill(id, 'SIGKILL')
      await closed
    },
  }
}
export type Handset = Awaited<ReturnType<typeof switchOn>>
