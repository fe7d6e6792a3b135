/** A reader who wants only a city, and another peril: she types the network's page, and the way that the city's page gives at its end. */
import { expect } from 'chai'
import { CITY } from '../more/guide/city-checks.ts'
import { listSections } from '../more/guide/pages.ts'
import { useReader } from '../more/guide/suite.ts'
import { readPayouts, readWeather } from '../more/guide/world.ts'

const WAY = ['Another city, another peril', 'Open the rail', 'Sell', 'Its season', 'Pay', 'The second year']
/** Of the first three households, in shillings. */
const SUMS = { '254721000150': 129_000, '254721000250': 64_500, '254721000350': 129_000 }

const forTown = (page: string) =>
  page
    .replace(/\b(300|497)\b/g, '3')
    .replace(/(insured \d+ nxUSD\n)+/, 'insured 2500 nxUSD\n')
    .replace('21,768,750', '…')
    .replace(/^\w+_POOL=…$/m, '$&\nvote')
    .replace('9 May', '11 Jul')
    .replace(' --column place=area', '')

describe("the guide's other town, with the installed package (deep)", function () {
  this.bail(true)
  const reader = useReader()

  it('starts a network, and keeps three households', async () => {
    for (const section of [...listSections('docs/guide/2-network.md'), `${CITY}#Copy the example`])
      await reader().follow(section)
    reader().type('head -4 "$EXAMPLES"/delta/households.csv > households.csv')
  })

  for (const heading of WAY) it(`works as "${heading}" says`, () => reader().follow(`${CITY}#${heading}`, forTown))

  it('has paid each phone 2 % of its sum for each hot day after the tenth', () => {
    const highs = readWeather(reader(), '-1.5', '37.3', 'temperature_2m_max')('2028-05-01', '2028-06-30')
    const hotDays = highs.filter(celsius => celsius >= 34).length
    expect(hotDays).to.be.within(11, 59)
    expect(readPayouts(reader(), 2028).map(({ phone, amount }) => [phone, Number(amount)])).to.have.deep.members(
      Object.entries(SUMS).map(([phone, sum]) => [phone, (sum * (hotDays - 10)) / 50]),
    )
  })
})
