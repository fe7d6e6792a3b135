import { parseAbi } from 'viem'

/** The errors that pages put into words. Their build drops all errors from the bonds' ABI, which a payout's page loads too. */
export const bondErrorsAbi = parseAbi([
  'error Bonds_NotPosted(bytes32 committeeId, address operator)',
  'error Bonds_NotMisstated(bytes32 aepId)',
  'error Bonds_TooFewSigners(uint256 signers, uint256 faulty)',
  'error Bonds_NothingToSlash()',
  'error Bonds_TooLate(uint32 configVersion, uint256 freeAt)',
])
