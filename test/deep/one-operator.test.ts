/** One storm season runs twice on real relayers and a keeper. In the second run, one operator asks for every true pack. */
import { expect } from 'chai'
import { openAskingOperator } from '../support/asking-operator.ts'
import { INVESTOR, LATITUDES, openStormSeason, SELLER, storm } from '../support/storm-season.ts'

const { ANGUILLA, DOMINICA, FAR } = LATITUDES
const MEMBERS = ['Anguilla', 'Dominica']

/** Returns an edition of the tracks, with each island's storm at this wind. */
const writeTracks = (anguilla: number, dominica: number) =>
  [
    ...storm('AL011997', '1997-09-03', ANGUILLA),
    ...storm('AL012009', '2009-09-03', DOMINICA),
    ...storm('AL012015', '2015-09-03', FAR),
    ...storm('AL012016', '2016-09-03', FAR),
    ...storm('AL012017', '2017-09-02', ANGUILLA, anguilla),
    ...storm('AL022017', '2017-09-02', DOMINICA, dominica),
    '',
  ].join('\n')

async function play(isAsking: boolean) {
  const season = await openStormSeason(writeTracks(140, 70), { only: MEMBERS })
  let operator: ReturnType<typeof openAskingOperator> | undefined
  const verdicts: string[] = []

  /** The source raises one storm and lowers the other. It takes back the first before the operators read the next window. */
  async function revise(): Promise<void> {
    await operator?.awaitFirstAnswers()
    season.publish(writeTracks(70, 140))
    for (const member of isAsking ? MEMBERS : []) verdicts.push(...((await operator?.ask(member)) ?? []))
    season.publish(writeTracks(70, 70))
  }

  try {
    await season.deploy()
    await season.follow('cover new', SELLER, '--shared "15000000 USD" --reserved 100 --season 09-01..09-12')
    await season.follow('cover pool')
    await season.create()
    await season.run(season.findCommand('pool deposit').replace('32500000', '15000000'), INVESTOR)
    await season.moveTo('2017-05-01')
    await season.follow('pool buy')
    for (const member of MEMBERS) await season.join(member)
    operator = openAskingOperator(season)

    await season.moveTo('2017-09-11')
    await season.awaitClaims(12.5e6, Number.POSITIVE_INFINITY) // all is reserved, so there are no rounds
    await revise()
    await season.moveTo('2017-09-22')
    await season.awaitClosingReadings('2017-09-13')
    await revise()
    await season.moveTo('2018-01-15')
    await revise()

    await season.passDays(3.1)
    const claims = await season.readClaims()
    const total = Object.values(claims).reduce((sum, dollars) => sum + dollars, 0)
    return { claims, received: await season.awaitPayouts(Math.min(15e6, total)), verdicts }
  } finally {
    operator?.close()
    await season.stop()
  }
}

describe('a season whose source revises up and down, during it and after it (INV-REL-20)', () => {
  const FIRST_ANSWERS = { Anguilla: 10e6, Dominica: 2.5e6 }

  it('pays the first final answers when all operators are honest', async () => {
    expect(await play(false)).to.deep.include({ claims: FIRST_ANSWERS, received: FIRST_ANSWERS })
  })

  it('pays the same when one operator asks for every true pack', async () => {
    const { verdicts, ...paid } = await play(true)
    expect(paid, verdicts.join('\n')).to.deep.equal({ claims: FIRST_ANSWERS, received: FIRST_ANSWERS })
    expect(verdicts, 'ten windows of each member, and then twice all twelve').to.have.length(2 * (10 + 12 + 12))
  })
})
