export { possibleRain } from '../../../../oracles/sources/stations/v3/possible.ts'
