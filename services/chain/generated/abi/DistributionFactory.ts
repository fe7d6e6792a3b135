// Written by scripts/build.ts from contracts/capital/distribution/DistributionFactory.sol.
export const distributionFactoryAbi = [
  {"inputs":[{"internalType":"contract ICommonsInflow","name":"commons_","type":"address"}],"stateMutability":"nonpayable","type":"constructor"},
  {"inputs":[],"name":"CloneArgumentsTooLong","type":"error"},
  {"inputs":[],"name":"Create2EmptyBytecode","type":"error"},
  {"inputs":[],"name":"Distributions_EmptyList","type":"error"},
  {"inputs":[{"internalType":"uint256","name":"depth","type":"uint256"},{"internalType":"uint256","name":"max","type":"uint256"}],"name":"Distributions_TooDeep","type":"error"},
  {"inputs":[],"name":"FailedDeployment","type":"error"},
  {"inputs":[{"internalType":"uint256","name":"balance","type":"uint256"},{"internalType":"uint256","name":"needed","type":"uint256"}],"name":"InsufficientBalance","type":"error"},
  {"anonymous":false,"inputs":[{"indexed":true,"internalType":"address","name":"distribution","type":"address"},{"indexed":true,"internalType":"contract IERC20","name":"asset","type":"address"},{"indexed":true,"internalType":"SumNode","name":"root","type":"uint256"},{"indexed":false,"internalType":"uint8","name":"depth","type":"uint8"},{"indexed":false,"internalType":"uint40","name":"claimsEndAt","type":"uint40"}],"name":"DistributionOpened","type":"event"},
  {"inputs":[{"components":[{"internalType":"contract IERC20","name":"asset","type":"address"},{"internalType":"SumNode","name":"root","type":"uint256"},{"internalType":"uint8","name":"depth","type":"uint8"},{"internalType":"uint40","name":"claimsEndAt","type":"uint40"}],"internalType":"struct DistributionTerms","name":"terms","type":"tuple"}],"name":"addressOf","outputs":[{"internalType":"address","name":"","type":"address"}],"stateMutability":"view","type":"function"},
  {"inputs":[],"name":"commons","outputs":[{"internalType":"contract ICommonsInflow","name":"","type":"address"}],"stateMutability":"view","type":"function"},
  {"inputs":[{"components":[{"internalType":"contract IERC20","name":"asset","type":"address"},{"internalType":"SumNode","name":"root","type":"uint256"},{"internalType":"uint8","name":"depth","type":"uint8"},{"internalType":"uint40","name":"claimsEndAt","type":"uint40"}],"internalType":"struct DistributionTerms","name":"terms","type":"tuple"}],"name":"holderOf","outputs":[{"internalType":"address","name":"","type":"address"}],"stateMutability":"view","type":"function"},
  {"inputs":[],"name":"lateClaimSeconds","outputs":[{"internalType":"uint256","name":"","type":"uint256"}],"stateMutability":"pure","type":"function"},
  {"inputs":[{"components":[{"internalType":"contract IERC20","name":"asset","type":"address"},{"internalType":"SumNode","name":"root","type":"uint256"},{"internalType":"uint8","name":"depth","type":"uint8"},{"internalType":"uint40","name":"claimsEndAt","type":"uint40"}],"internalType":"struct DistributionTerms","name":"terms","type":"tuple"}],"name":"open","outputs":[{"internalType":"address","name":"distribution","type":"address"}],"stateMutability":"nonpayable","type":"function"},
] as const
