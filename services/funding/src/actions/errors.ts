import { parseAbi } from 'viem'

/** The errors that actions and duties tell apart. The pages' build drops errors from the contracts' ABIs, which the first page loads. */
export const roundErrorsAbi = parseAbi([
  'error AccessManagedUnauthorized(address caller)',
  'error Credits_NothingToReturn()',
  'error Residents_NotClerk(address caller)',
  'error Rounds_AlreadyApplied(address applicant)',
  'error Rounds_Closed(uint256 until, uint256 timestamp)',
  'error Rounds_Held(uint32 projectId, uint256 until)',
  'error Rounds_HoldOutOfRange(uint256 until, uint256 most)',
  'error Rounds_NoMilestoneLeft(uint32 projectId)',
  'error Rounds_NotApplied(address applicant, bytes32 dossierHash)',
  'error Rounds_NotRecipient(address recipient, address caller)',
  'error Rounds_NotRefundable(uint32 projectId, address contributor)',
  'error Rounds_NotRegistered(address account)',
  'error Rounds_NotReviewer(address caller)',
  'error Rounds_NotRevoked(address account, bytes32 attestation)',
  'error Rounds_NothingToPay()',
  'error Rounds_NothingToRefund(uint32 projectId, address contributor, uint256 token)',
  'error Rounds_RecipientChanging(uint32 projectId)',
  'error Rounds_SecondToken(uint32 projectId, uint256 token, uint256 present)',
  'error Rounds_Shortfall(address token, uint256 missingAssets)',
  'error Rounds_TooEarly(uint256 from, uint256 timestamp)',
  'error Rounds_WrongProjectStatus(uint32 projectId, uint8 status)',
  'error Rounds_WrongStatus(uint8 status)',
])
