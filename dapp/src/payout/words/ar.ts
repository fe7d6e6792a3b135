import type { ProofMessages } from './en.ts'

export const ar: ProofMessages = {
  'proof.result': 'النتيجة',
  'proof.open': 'تحقّق باستخدام ملف إثبات',
  'proof.used': 'دلّ ملف إثبات على مواضع البحث. تحقّق متصفحك من كل خطوة على السلسلة.',
  'proof.doubt': 'قد يكون السبب أيضًا ملف إثبات خاطئًا.',
  'proof.none': 'لم ينشر أي مشغّل ملف إثبات صالحًا لهذه الدفعة.',
  'proof.scan': 'تحقّق بدون ملف إثبات (بطيء)',
}
