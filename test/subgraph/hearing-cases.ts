import { packHeader } from '@nexus/kit/report'
import { ANCHORED, ANNOUNCED, aboutPack, address, type Case, deployment, hash } from './cases.ts'

const announced = {
  address: deployment.registry,
  event: ANNOUNCED,
  params: {
    configVersion: 1,
    activeFrom: 7,
    quorum: 1,
    keys: address(5),
    operators: [address(6)],
    pqKeyHashes: [hash(6)],
  },
}
const anchored = (n: number) =>
  aboutPack(ANCHORED, {
    aepId: hash(n),
    feedId: hash(77),
    receiptsRoot: hash(88),
    finalAt: 2000,
    header: packHeader({ value: 5n, sequence: n, from: n, to: n + 1, eql: 1, flags: 0, configVersion: 1 }, 1),
  })
const ruled = (name: string, n: number, reason: number) =>
  aboutPack(`${name}(bytes32 indexed aepId, address indexed adjudicator, bytes32 reasonHash)`, {
    aepId: hash(n),
    adjudicator: address(9),
    reasonHash: hash(reason),
  })
const upheldButHeld = (n: number) => [
  aboutPack('AepDisputed(bytes32 indexed aepId, address indexed disputer, bytes32 reasonHash, uint40 upheldAt)', {
    aepId: hash(n),
    disputer: address(9),
    reasonHash: hash(10),
    upheldAt: 3000,
  }),
  ruled('AepUpheld', n, 11),
  aboutPack('AepStillHeld(bytes32 indexed aepId, uint40 finalAt)', { aepId: hash(n), finalAt: 5000 }),
]

const stillHeld: Case = {
  name: 'an upheld AEP stays disputed while it is held, and keeps its ruling if it is voided',
  blocks: [
    { timestamp: 1000, events: [announced, anchored(1), anchored(2), ...upheldButHeld(1), ...upheldButHeld(2)] },
    { timestamp: 1100, events: [ruled('AepVoided', 2, 12)] },
  ],
  assertions: [
    {
      query: '{aeps(orderBy:id){state finalAt dispute{upheld rulingHash}} protocol(id:"nexus"){disputedAepCount}}',
      expected: {
        aeps: ['DISPUTED', 'VOID'].map(state => ({
          state,
          finalAt: '5000',
          dispute: { upheld: true, rulingHash: hash(11) },
        })),
        protocol: { disputedAepCount: 1 },
      },
    },
  ],
}

const onHearings = (event: string, params: Record<string, unknown>) => ({
  address: deployment.contracts.EvidenceHearings,
  event,
  params,
})
const opened = (n: number) =>
  onHearings('HearingOpened(bytes32 indexed aepId, address indexed opener, uint256 feeAssets, uint64 drawBlock)', {
    aepId: hash(n),
    opener: address(8),
    feeAssets: 250,
    drawBlock: 9,
  })
const closed = (n: number, state: number, falseVotes: number) =>
  onHearings('HearingClosed(bytes32 indexed aepId, uint8 state, uint256 falseVotes, uint256 trueVotes)', {
    aepId: hash(n),
    state,
    falseVotes,
    trueVotes: 1,
  })
const foundFalse = (n: number) => [
  opened(n),
  closed(n, 3, 4),
  onHearings('FindingMade(bytes32 indexed aepId, uint32 indexed configVersion, uint40 executableAt)', {
    aepId: hash(n),
    configVersion: 1,
    executableAt: 1500,
  }),
]
const found = (state: string, reasonHash: string | null, endedAt: string | null) => ({
  state: 'FOUND_FALSE',
  retries: 0,
  falseVotes: 4,
  closedAt: endedAt ? '1000' : '1700',
  finding: { state, executableAt: '1500', reasonHash, endedAt },
})

const findings: Case = {
  name: 'a finding waits until it is executed, or overruled alone or with all of its committee',
  blocks: [
    {
      timestamp: 1000,
      events: [
        announced,
        ...[1, 2, 3, 4, 5, 6].map(anchored),
        ...[1, 2, 3, 6].flatMap(foundFalse),
        opened(5),
        closed(5, 5, 2),
      ],
    },
    {
      timestamp: 1600,
      events: [
        onHearings('FindingExecuted(bytes32 indexed aepId, uint32 indexed configVersion)', {
          aepId: hash(1),
          configVersion: 1,
        }),
        onHearings('FindingOverruled(bytes32 indexed aepId, uint32 indexed configVersion, bytes32 reasonHash)', {
          aepId: hash(2),
          configVersion: 1,
          reasonHash: hash(20),
        }),
        onHearings('FindingsOverruled(uint32 indexed configVersion, bytes32 reasonHash)', {
          configVersion: 1,
          reasonHash: hash(30),
        }),
      ],
    },
    { timestamp: 1700, events: [...foundFalse(4), opened(5), opened(6)] },
  ],
  assertions: [
    {
      query:
        '{aeps(orderBy:id){hearing{state retries falseVotes closedAt finding{state executableAt reasonHash endedAt}}}}',
      expected: {
        aeps: [
          found('EXECUTED', null, '1600'),
          found('OVERRULED', hash(20), '1600'),
          found('OVERRULED', hash(30), '1600'),
          found('WAITING', null, null),
          { state: 'OPEN', retries: 1, falseVotes: 0, closedAt: null, finding: null },
          { state: 'OPEN', retries: 1, falseVotes: 0, closedAt: null, finding: null },
        ].map(hearing => ({ hearing })),
      },
    },
  ],
}

export const hearingCases: Case[] = [stillHeld, findings]
