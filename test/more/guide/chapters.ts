/**
 * Declares the tests of the guide's pages 2 to 6, with one function for each page. A suite calls those of the pages that its own page needs
 * first. The tests type the page's commands into bash, take its numbered steps in Chromium, and expect what the page shows.
 */
import { expect } from 'chai'
import { wallets } from '../../../services/practice/src/world/wallets.ts'
import { deployMock } from '../../support/mocks.ts'
import { CITY, checkCity, withCodes } from './city-checks.ts'
import { shortenList, withShortFigures } from './members.ts'
import { listSections, readSteps } from './pages.ts'
import { checkProgramme, PROGRAMME } from './programme-checks.ts'
import type { Reader } from './reader.ts'
import { GIFT_ASSETS, readBalance, readWeather } from './world.ts'

export function follow(reader: () => Reader, section: string, rewrite?: (text: string) => string): void {
  if (readSteps(section).length > 0) it(`works as ${section} says`, () => reader().follow(section, rewrite))
}

/** Page 2. `$TOKEN` is replaced by one that behaves as USDT on Ethereum; other tests keep the ordinary token. */
export function startNetwork(reader: () => Reader): void {
  async function useTetherLike(): Promise<void> {
    if (reader().read('.shell').includes('\nTOKEN=')) return // in a run that goes on
    const rpcUrl = reader().type('echo $NEXUS_RPC').stdout.trim()
    const token = await deployMock(rpcUrl, (wallets[0] ?? expect.fail()).privateKey, 'TetherLike')
    for (const { address } of wallets) await token.send('mint', address, GIFT_ASSETS)
    reader().type(`TOKEN=${token.address}`)
  }

  for (const section of listSections('docs/guide/2-network.md')) {
    follow(reader, section)
    if (section.endsWith('#Start the practice world')) it('goes on with a token like USDT', useTetherLike)
  }
  it('has warned only of the powers that the admin keeps', () => {
    // A run that goes on has later pages in its transcript.
    const commands = reader().read('transcript.txt').split(/^\$ /m)
    const transcript = commands.slice(0, commands.findIndex(text => text.includes('nexus deploy apply')) + 1).join('')
    const listed = transcript.matchAll(/^Warnings\n((?: .*\n)+)/gm).flatMap(([, lines]) => lines.trim().split(/\n\s*/))
    const warnings = [...listed, ...(transcript.match(/^.*\bwarning:.*$/gim) ?? [])]
    expect([...new Set(warnings.map(text => text.split(/ \(|\. /)[0]))]).to.deep.equal([
      "the admin keeps: payer of an operator's bond",
      'the admin keeps: the keys of 4 of 4 operators, in its node',
    ])
  })
}

/** Page 3. @param isWhole otherwise it sells 30 of the 200 rows */
export function runProgramme(reader: () => Reader, isWhole: boolean): void {
  for (const section of listSections(PROGRAMME)) {
    follow(reader, section, isWhole ? undefined : withShortFigures)
    if (section.endsWith('#Design and price') && !isWhole)
      it('goes on with a short list', () => shortenList(reader().folder))
    if (section.endsWith('#Sell') && isWhole) follow(reader, 'docs/how-to/month-end.md#Practise')
  }
  checkProgramme(reader, isWhole ? 197 : 27)
}

/** Page 4. @param isAfterProgramme otherwise its count of payments lacks the farmers of page 3, as the page says */
export function protectCity(reader: () => Reader, isAfterProgramme: boolean): void {
  for (const section of listSections(CITY)) {
    if (section.endsWith('#The residents vote')) follow(reader, section, page => withCodes(reader(), page))
    else follow(reader, section, page => (isAfterProgramme ? page : page.replace('497 paid', '300 paid')))
    if (section.endsWith('#Copy the example'))
      it('goes on with a free port for the station', () => reader().shiftPorts('rail.local.json'))
  }
  checkCity(reader)
}

/** Page 5. */
export function slashLie(reader: () => Reader): void {
  for (const section of listSections('docs/guide/5-govern.md')) follow(reader, section)
  it('has paid Ben for the true rain, and not for the forged', async () => {
    const days = readWeather(reader(), '-1.4', '38.3', 'precipitation_sum')('2029-04-20', '2029-04-30')
    const tenthsOfMm = days.reduce((total, mm) => total + Math.round(10 * mm), 0)
    expect(tenthsOfMm).to.be.within(1, 499)
    const [{ premiumPercent }] = JSON.parse(reader().read('rain-pool.json')).offers
    const dollars = 2 * (500 - tenthsOfMm) - 10 * Number(premiumPercent)
    expect((await readBalance(reader(), '$BEN')) - GIFT_ASSETS).to.equal(BigInt(Math.round(dollars * 1e6)))
  })
}

/** Page 6. */
export function verify(reader: () => Reader): void {
  for (const section of listSections('docs/guide/6-verify.md')) follow(reader, section)
}
