/**
 * The guide's pages 2, 3 and 6, with the installed package. Without NEXUS_DEEP it sells 30 of the 200 rows. guide-city.test.ts has page 4,
 * guide-govern.test.ts page 5, deep/play.test.ts page 1, and tutorial-installed.test.ts page 7.
 */
import { follow, protectCity, runProgramme, slashLie, startNetwork, verify } from './guide/chapters.ts'
import { useReader } from './guide/suite.ts'

const isWhole = Boolean(process.env['NEXUS_DEEP'] || process.env['NEXUS_SCREENSHOTS'])

describe('the guide, with the installed package', function () {
  this.bail(true)
  const reader = useReader()

  describe('page 2', () => startNetwork(reader))
  describe('page 3', () => runProgramme(reader, isWhole))
  describe('page 6', () => verify(reader))

  describe('the how-tos that continue the programme (deep)', () => {
    follow(reader, 'docs/how-to/cover.md#Renew')
    follow(reader, 'docs/how-to/desk.md#Change who is paid')
  })

  if (isWhole)
    describe('pages 4 and 5, on the same network (full)', () => {
      protectCity(reader, true)
      slashLie(reader)
    })
})
