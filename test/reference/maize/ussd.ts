/** A farmer who buys on a basic phone. */
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import type { Member } from '../../../examples/maize/invent.ts'
import { inRealTime } from '../engine/time.ts'
import { computePrice } from './checker.ts'
import { locate } from './generations.ts'
import type { Season, World } from './world.ts'

const MAX_CALLS = 20
const MAX_SCREENS = 30
const ENTER_PIN = 'Enter your mobile money PIN when your phone asks. An SMS confirms your cover.'

const describeTerms = (year: number) =>
  [
    `Sowing - Dry spell: most days in a row with rain below 2.5 mm, 15 Mar to 20 Apr ${year}: pays at 14 days or more (20%), 40% at 20 days or more.`,
    `Flowering - Drought: total rain, 21 Apr to 31 May ${year}: pays below 150 mm, 80% at 50 mm.`,
    `Harvest - Excess rain: highest total rain in any 3 days in a row, 1 Jul to 31 Jul ${year}: pays at 90 mm or more (40%).`,
    'A measurement decides, not your loss.',
  ].join(' ')

const money = (shillings: number) => `${shillings.toLocaleString('en')} KES`

/** She answers each screen as it comes, and hangs up if she reads `enough`. @returns all that she has read, as one line */
async function dial(world: World, { phone, district }: Member, added: number, enough: RegExp): Promise<string> {
  const { bridge, services } = locate(world)
  const url = `${bridge}/ussd/${readFileSync(world.network.file(`${services}payments/ussd.secret`), 'utf8').trim()}`
  const session = { sessionId: randomUUID(), phoneNumber: `+${phone}` }
  const wanted = new RegExp(`^(\\d+) (Buy cover|.*${district}.*|Add to my sum|Continue|Pay)$`, 'm')
  const answers: string[] = []
  let read = ''
  while (answers.length < MAX_SCREENS) {
    const body = new URLSearchParams({ ...session, text: answers.join('*') })
    const reply = await (await fetch(url, { method: 'POST', body })).text()
    const screen = reply.replace(/^(CON|END) /, '')
    read += ` ${screen.replace(/\n99 More$/, '').replace(/\s+/g, ' ')}`
    if (!reply.startsWith('CON') || enough.test(read)) break
    answers.push(wanted.exec(screen)?.[1] ?? (/Sum to (insure|add)/.test(screen) ? `${added}` : '99'))
  }
  return read
}

/** @param added the part of her sum that she buys now */
export async function buyByUssd(world: World, season: Season, member: Member, added: number): Promise<void> {
  const total = money(member.sumInsured)
  const price = money(computePrice(added, season.premiums.get(member.district) ?? Number.NaN))
  const isOrdered = new RegExp(`is insured for up to ${total}|not insured yet`)
  let hasAgreed = false
  for (let calls = 0; calls < MAX_CALLS; calls++) {
    const read = await inRealTime(world, dial(world, member, added, isOrdered))
    // A call that broke off after "Pay" may have placed her order.
    if (hasAgreed && isOrdered.test(read)) return
    const [before, after] = read.split(`Price ${price}. Pays up to ${total}. 1 Pay 2 Cancel `)
    if (after !== undefined) expect(before, read).to.include(`${describeTerms(season.year)} 1 Continue 2 Cancel`)
    hasAgreed ||= after !== undefined
    if (!read.includes('dial again')) return void expect(after, read).to.equal(ENTER_PIN)
  }
  expect.fail(`USSD was busy for ${MAX_CALLS} calls`)
}
