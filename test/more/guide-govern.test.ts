/** The guide's page 5, after page 2 alone, with the installed package. */
import { slashLie, startNetwork } from './guide/chapters.ts'
import { useReader } from './guide/suite.ts'

describe("the guide's lie, with the installed package", function () {
  this.bail(true)
  const reader = useReader()

  describe('page 2', () => startNetwork(reader))
  describe('page 5', () => slashLie(reader))
})
