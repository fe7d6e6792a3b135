/** The released paths `@nexus/cli/grid/…`. */

export { type Area, type Cell, parsePlace, pointArea, readAreas } from '@nexus/cover/grid/areas'
export { type CfFile, type CfVariable, cfGrid } from '@nexus/cover/grid/cf'
export {
  boundingBox as boxOf,
  type Cut,
  type CutOptions,
  cellFinder,
  cutGrids,
  readSeries as seriesOf,
  type Source,
} from '@nexus/cover/grid/cut'
export { HttpError, openGeoTiff } from '@nexus/cover/grid/geotiff'
export {
  type Block,
  type Grid,
  nearestIndex as nearestOf,
  type Place,
  wrapLongitude as onTurnOf,
} from '@nexus/cover/grid/grid'
export { INTEGERS } from '@nexus/cover/grid/known-products'
export { openNetCdf3 } from '@nexus/cover/grid/netcdf3'
export { openNetCdf4 } from '@nexus/cover/grid/netcdf4'
export { openGrid } from '@nexus/cover/grid/open'
export { type PublishedGrid, published, publishedNamed } from '@nexus/cover/grid/products'
export { type PublishedOptions, writePublished } from '@nexus/cover/grid/published'
export { cutTableText as tableOf, extendCut as extended, readCut } from '@nexus/cover/grid/table'
export { PlaceValues, parseValue as numberOf } from '@nexus/cover/grid/values'
export { detectQuantity as quantityOf, detectVariable as variableOf, type Quantity } from './grid-quantity.ts'
