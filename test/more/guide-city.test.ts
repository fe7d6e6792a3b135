/** The guide's page 4, after page 2 alone, with the installed package. deep/guide-town.test.ts has the same for how-to/town.md. */
import { protectCity, startNetwork } from './guide/chapters.ts'
import { useReader } from './guide/suite.ts'

describe("the guide's city, with the installed package", function () {
  this.bail(true)
  const reader = useReader()

  describe('page 2', () => startNetwork(reader))
  describe('page 4', () => protectCity(reader, false))
})
