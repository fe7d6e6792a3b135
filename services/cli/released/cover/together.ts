export {
  aggregatePortfolio as togetherOf,
  type Portfolio as Together,
  portfolioText as togetherText,
} from '@nexus/cover/backtest/portfolio'
