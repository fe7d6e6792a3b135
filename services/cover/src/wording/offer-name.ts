/** The offers of a pool differ by their place, or by their name, as the stages of a plan do. */
export const offerName = ({ name, place }: { name: string; place: { name: string } }): string =>
  `${name} `.startsWith(`${place.name} `) ? name : `${name}, ${place.name}`
