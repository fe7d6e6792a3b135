export interface Reference {
  rate: number
  text: string
  maxPercent: number
}
