import { parseProposalText } from '@nexus/governance/rail/file/proposals'
import { expect } from 'chai'
import { toHex, zeroAddress, zeroHash } from 'viem'
import type { Motion } from '../../../deploy/rail/motion.ts'
import { draftRepeat } from '../../../deploy/rail/repeat.ts'

describe("the repeat of a rail's failed proposal", () => {
  const call = (key: string) => ({ to: zeroAddress, value: 0n, data: toHex(key) })
  const motion = (key: string, deadline: number, requires: string[] = []): Motion => ({
    kind: 'motion',
    key,
    text: `fund the ${key}`,
    deadline,
    requires,
    createCalls: async () => [call(key)],
  })
  const motions = [motion('credits', 300), motion('layer', 100), motion('fee', 300, ['layer'])]
  const failed = { motions, calls: motions.map(({ key }) => call(key)), description: 'Proposal 2', fileHash: zeroHash }

  it('is the same while all of it is in time', async () => {
    expect(await draftRepeat(failed, motions, 99)).to.deep.equal({
      calls: failed.calls,
      description: 'Again: Proposal 2',
    })
  })

  it('leaves out what has lapsed or is gone, and what requires that', async () => {
    for (const draft of [
      await draftRepeat(failed, motions, 100),
      await draftRepeat(failed, motions.toSpliced(1, 1), 0),
    ]) {
      expect(draft?.calls).to.deep.equal([call('credits')])
      expect(parseProposalText(`${draft?.description}`).motions.map(({ key }) => key)).to.deep.equal(['credits'])
    }
    expect(await draftRepeat(failed, motions, 300)).to.equal(undefined)
  })
})
