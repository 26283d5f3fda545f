#include "checker/observe/types/signatures.h"

#include <algorithm>

namespace kelpie::observe {

std::string_view SignatureOf(resolve::Builtin builtin) {
  using enum resolve::Builtin;
  switch (builtin) {
    case kNot:
    case kPrintT:
    case kTlcDefer: return "_:_";
    case kImplies:
    case kEquivalent:
    case kAssert:
    case kTlcSet:
    case kMatches: return "__:_";
    case kBooleanSet: return ":{B}";
    case kEqual:
    case kNotEqual:
    case kAssertEq: return "aa:_";
    case kIn:
    case kNotIn: return "a{a}:_";
    case kSubsetEq: return "{a}{a}:_";
    case kUnion2:
    case kIntersect:
    case kSetMinus:
    case kSymDiff: return "{a}{a}:{a}";
    case kPowerSet: return "{a}:{{a}}";
    case kBigUnion:
    case kFlattenSet: return "{{a}}:{a}";
    case kDomain:
    case kBagToSet: return "[a_]:{a}";
    case kStringSet: return ":{T}";
    case kNat:
    case kIntSet:
    case kReal: return ":{I}";
    case kPlus:
    case kMinus:
    case kTimes:
    case kPower:
    case kDiv:
    case kMod:
    case kDivide:
    case kSeqMod:
    case kBitAnd:
    case kBitOr:
    case kBitXor:
    case kShiftRight:
    case kBinomialChoose: return "II:I";
    case kNegate:
    case kBitNot: return "I:I";
    case kInterval: return "II:{I}";
    case kLess:
    case kLessEqual:
    case kGreater:
    case kGreaterEqual: return "II:_";
    case kSeq:
    case kSetToSeqs:
    case kSetToAllKPermutations: return "{a}:{<a>}";
    case kLen: return "<_>:I";
    case kHead:
    case kLast: return "<a>:a";
    case kTail:
    case kFront:
    case kReverse: return "<a>:<a>";
    case kAppend:
    case kRemove:
    case kRemoveFirst: return "<a>a:<a>";
    case kCons:
    case kSnoc: return "a<a>:<a>";
    case kConcat: return "SS:S";
    case kSubSeq: return "SII:S";
    case kSelectSeq:
    case kRemoveFirstMatch: return "<a>(a:_):<a>";
    case kIsFiniteSet: return "{_}:_";
    case kCardinality: return "{_}:I";
    case kMakeFunction: return "ab:[ab]";
    case kBagAdd:
    case kBagRemove: return "[ab][ab]:[ab]";
    case kMergeFunctions: return "aa:a";
    case kPermutations: return "{a}:{[aa]}";
    case kSortSeq: return "<a>(aa:_):<a>";
    case kPrint: return "_a:a";
    case kTlcEval:
    case kLogWord:
    case kLogText:
    case kTlcNoOp: return "a:a";
    case kTlcCache: return "a_:a";
    case kToString: return "_:U";
    case kToJson: return "_:T";
    case kRandomElement: return "{a}:a";
    case kJavaTime:
    case kLineNumber: return ":I";
    case kTlcFp: return "_:I";
    case kAtoi: return "T:I";
    case kZeroPadN: return "II:T";
    case kIsABag: return "[_I]:_";
    case kSetToBag: return "{a}:[aI]";
    case kBagIn: return "a[aI]:_";
    case kEmptyBag: return ":[_I]";
    case kBagUnion: return "{[aI]}:[aI]";
    case kBagSubsetEq: return "[aI][aI]:_";
    case kSubBag: return "[aI]:{[aI]}";
    case kBagOfAll: return "(a:b)[aI]:[bI]";
    case kBagCardinality:
    case kSumFunction: return "[_I]:I";
    case kCopiesIn: return "a[aI]:I";
    case kBagAddOne:
    case kBagRemoveOne:
    case kBagRemoveAll: return "[aI]a:[aI]";
    case kFoldBag: return "(ba:b)b[aI]:b";
    case kSumBag:
    case kProductBag: return "[II]:I";
    case kRandomSubset: return "I{a}:{a}";
    case kRandomSetOfSubsets: return "II{a}:{{a}}";
    case kKSubset: return "I{a}:{{a}}";
    case kMapThenFoldSet: return "(bc:c)c(a:b)({a}:a){a}:c";
    case kRestrict: return "[ab]{a}:[ab]";
    case kRestrictDomain: return "[ab](a:_):[ab]";
    case kRestrictValues: return "[ab](b:_):[ab]";
    case kIsRestriction: return "[ab][ab]:_";
    case kRange:
    case kToSet: return "[_b]:{b}";
    case kPointwise: return "[ab][ac](bc:d):[ad]";
    case kInverse: return "[ab]{a}{b}:[ba]";
    case kAntiFunction: return "[ab]:[ba]";
    case kIsInjective: return "[__]:_";
    case kInjection:
    case kSurjection:
    case kBijection: return "{a}{b}:{[ab]}";
    case kExistsInjection:
    case kExistsSurjection:
    case kExistsBijection: return "{_}{_}:_";
    case kFoldFunctionOnSet: return "(bc:c)c[ab]{a}:c";
    case kFoldFunction:
    case kFoldSeq: return "(bc:c)c[_b]:c";
    case kSumFunctionOnSet: return "[aI]{a}:I";
    case kFoldSet: return "(ab:b)b{a}:b";
    case kReduceSet: return "(ab:b){a}b:b";
    case kSumSet:
    case kProductSet:
    case kMax:
    case kMin: return "{I}:I";
    case kMapThenSumSet: return "(a:I){a}:I";
    case kQuantify: return "{a}(a:_):I";
    case kChoices: return "{{a}}:{{a}}";
    case kChooseUnique: return "{a}(a:_):a";
    case kToBag: return "<a>:[aI]";
    case kSetToSeq: return "{a}:<a>";
    case kSetToSortSeq: return "{a}(aa:_):<a>";
    case kTupleOf:
    case kSeqOf:
    case kBoundedSeq: return "{a}I:{<a>}";
    case kSeqContains: return "<a>a:_";
    case kIsSorted: return "<a>(aa:_):_";
    case kReplaceAll: return "[ab]bb:[ab]";
    case kSelectInSeq:
    case kSelectLastInSeq: return "<a>(a:_):I";
    case kSelectInSubSeq:
    case kSelectLastInSubSeq: return "<a>II(a:_):I";
    case kInsertAt:
    case kReplaceAt: return "<a>Ia:<a>";
    case kRemoveAt: return "<a>I:<a>";
    case kIsPrefix:
    case kIsStrictPrefix:
    case kIsSuffix:
    case kIsStrictSuffix: return "<a><a>:_";
    case kPrefixes:
    case kSuffixes:
    case kSubSeqs:
    case kAllSubSeqs: return "<a>:{<a>}";
    case kCommonPrefixes: return "{<a>}:{<a>}";
    case kLongestCommonPrefix: return "{<a>}:<a>";
    case kFoldLeft: return "(ba:b)b<a>:b";
    case kFoldRight: return "(ab:b)<a>b:b";
    case kFlattenSeq: return "<<a>>:<a>";
    case kQuorumSystem: return "{a}:{{{a}}}";
    case kGraphPath:
    case kSimplePath:
    case kUndirectedPath:
    case kUndirectedSimplePath: return "_:{<_>}";
    case kCaptures: return "__:<W>";
    case kLogNull: return ":a";
    case kRepeat: return "_II:_";
    default: return {};
  }
}

bool HasAnyText(const resolve::ResolvedSpec& module) {
  return std::ranges::any_of(module.exprs, [](const resolve::Expr& e) {
    return e.kind == resolve::ExprKind::kBuiltin &&
           SignatureOf(e.builtin).find_first_of("TUW") != std::string_view::npos;
  });
}

}  // namespace kelpie::observe
