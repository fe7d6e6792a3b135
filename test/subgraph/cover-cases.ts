import { getContractAddress, toHex } from 'viem'
import { address, type Case, deployment } from './cases.ts'

const list = address(0xd157)
const holder = getContractAddress({ from: list, nonce: 1n }).toLowerCase()
const root = (12n << 192n) | 7n
const refusedEntry: Case = {
  name: 'a household that the token refused is named, and only the list’s own token is its rest',
  blocks: [
    {
      timestamp: 1000,
      events: [
        {
          address: deployment.distributions,
          event:
            'DistributionOpened(address indexed distribution, address indexed asset, uint256 indexed root, uint8 depth, uint40 claimsEndAt)',
          params: { distribution: list, asset: address(9), root: root.toString(), depth: 2, claimsEndAt: 5000 },
        },
      ],
    },
    {
      timestamp: 2000,
      events: [
        ...[1, 2].map(payment => ({
          address: list,
          event: 'PaymentCollected(uint32 indexed payment, uint256 assets)',
          params: { payment, assets: 100 * payment },
        })),
        {
          address: list,
          event: 'EntryRefused(uint256 indexed place, address indexed account, uint256 assets)',
          params: { place: 3, account: address(77), assets: 25 },
        },
        ...[9, 8].map(token => ({
          address: list,
          event: 'RestSent(address indexed token, uint256 assets)',
          params: { token: address(token), assets: 10 * token },
        })),
      ],
    },
  ],
  assertions: [
    {
      query:
        '{distributions{id address root totalWeight depth claimsEndAt collectedAssets paymentCount restAssets refused{place account assets refusedAt}}}',
      expected: {
        distributions: [
          {
            ...{ id: holder, address: list, root: toHex(root, { size: 32 }), totalWeight: '12', depth: 2 },
            ...{ claimsEndAt: '5000', collectedAssets: '300', paymentCount: 2, restAssets: '90' },
            refused: [{ place: '3', account: address(77), assets: '25', refusedAt: '2000' }],
          },
        ],
      },
    },
  ],
}

export const coverCases: Case[] = [refusedEntry]
